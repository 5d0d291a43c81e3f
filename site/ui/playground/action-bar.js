// The bar of buttons with their fields, and the switches. The engine decides what each one writes
// and whether it can work.

import {
  choicesOf, controlNames, controlOf, givesWayToSettings, initialFields, isSwitch,
} from "../base/control-table.js";
import { button, select, toggle } from "../base/controls.js";
import { h } from "../base/dom.js";
import { icon } from "../stage/marks.js";
import { menuOf } from "./menus.js";
import { hasStage } from "./shows.js";

/** @import { Child } from "../base/dom.js" */
/** @import { Uses } from "./types.js" */

/** How many tools a narrow bar and a wide one show without folding, and a wide one if it folds. */
const ROOM = { narrow: 3, wide: 6, folded: 3 };
/** @type {Record<string, string>} the menu to which a button adds an item */
const ADDS = { "add-member": "member", "second-producer": "producer", "txn-producer": "producer" };
const TEXT = { type: "text", autocomplete: "off", autocapitalize: "off" };

/**
 * A quiet button with an icon.
 * @param {string} iconName
 * @param {string} label
 * @param {() => unknown} action
 * @param {Parameters<typeof button>[2]} [props]
 */
export const tool = (iconName, label, action, props) =>
  button([icon(iconName, 18), h("span", null, label)], action, { class: "tool", ...props });

export class ActionBar {
  #parts;

  /** @param {Uses<"t" | "context" | "source" | "session" | "actions" | "cluster">} parts */
  constructor(parts) {
    this.#parts = parts;
    this.actions = parts.actions;
    this.t = parts.t;
    this.fields = initialFields();
    this.hasChosenBroker = false;
    /** a menu that was to keep its choice before the engine had listed any; it gets the first */
    this.blankMenu = "";
    this.isOpen = false;
    this.showsTransactions = false;
  }

  get state() {
    return this.actions.state;
  }

  /** @param {string} control */
  has(control) {
    return this.actions.has(control);
  }

  /**
   * The buttons that the bar has beside Send.
   * @private
   */
  get buttons() {
    const { source, cluster } = this.#parts;
    const featured = this.actions.featured.filter((name) => this.has(name));
    // Until the engine has said, a lesson with the cluster view may well be in Kafka mode.
    const mayBeKafka = this.state ? this.state.isKafka : Boolean(cluster());
    const implied = source.menus.filter((name) => this.has(name));
    return [...new Set([...featured, ...source.controls, ...implied])].filter((name) =>
      controlOf(name).kind === "button" && name !== "send" && !cluster()?.draws(name)
      && !(this.state?.isKafka === false && controlOf(name).isKafkaOnly)
      && !(mayBeKafka && givesWayToSettings(name, source.menus))
      && !(hasStage(source) && controlOf(name).isOnStage));
  }

  /**
   * An exercise's words name its buttons, so none of them is folded away.
   * @private
   */
  get mayFold() {
    return !this.#parts.source.goal;
  }

  /**
   * The buttons and switches under the heading for transactions.
   * @private
   */
  get underHeading() {
    const belongs = (/** @type {string} */ name) => controlOf(name).isUnderTransactions;
    const isLong = this.buttons.filter((name) => !belongs(name)).length > ROOM.wide;
    return isLong && this.mayFold ? this.#parts.source.controls.filter(belongs) : [];
  }

  /**
   * Returns the bar, or null if it would be empty.
   * @param {{ isFilled?: boolean, extra?: Child }} [options] isFilled: Send is the filled button
   */
  view({ isFilled = true, extra } = {}) {
    const { t, fields, underHeading } = this;
    const { context, source, cluster } = this.#parts;
    // With followers, what was sent waits for Replicate, so that is never folded away.
    const needsReplicate = this.has("send") && this.has("replicate")
      && (this.state?.brokers.length ?? 0) > 1;
    const names = this.buttons.filter((name) => name === "replicate" ? !needsReplicate
      : !underHeading.includes(name) || this.actions.featured.includes(name));
    // On the stage, a running broker has Unplug in place of Restart. An author's lesson may need
    // both; the course's short bars do not.
    const isLong = names.length + Number(needsReplicate) > ROOM.wide;
    if (hasStage(source) && (isLong || !context.course) && this.has("crash")
      && this.has("restart") && !cluster()?.draws("restart")) names.push("restart");
    if (!this.hasChosenBroker) fields.broker = this.defaultBroker(names);
    if (this.blankMenu && this.state) {
      fields[this.blankMenu] = menuOf(this.blankMenu, this.state, false)?.[0]?.[0] ?? "";
      this.blankMenu = "";
    }
    const tools = names.map((name) => {
      const menu = this.chooser(name);
      const hasMenu = menu && menu !== "producer"
        && names.find((each) => this.chooser(each) === menu) === name;
      return this.action(name, hasMenu && this.field(menu));
    });
    const first = [
      ...underHeading.length === 0 ? this.senderMenus() : [],
      this.has("records") && this.recordsField(), this.has("key") && this.field("key"),
      this.has("record") && this.recordField(),
      this.has("acks") && !this.state?.isKafka && select("acks", fields.acks,
        choicesOf("acks").map((value) => [value, value || t("play.default")]),
        (value) => this.set("acks", value)),
      this.has("send") && h("span", { class: "action send" },
        button(t("play.send"), () => this.press("send"), { "class": isFilled && "primary",
          "aria-disabled": Boolean(source.commands) && !this.isReady("send") }),
        needsReplicate && button(t("play.replicate"), () => this.press("replicate"),
          { "aria-disabled": !this.isReady("replicate") })),
      cluster()?.settingsView()?.opener,
    ].filter(Boolean);
    if (first.length + tools.length === 0 && !extra) return null;

    const folds = this.mayFold && (this.has("send") && tools.length > ROOM.narrow || isLong);
    const far = folds && isLong ? tools.splice(ROOM.folded - Number(needsReplicate)) : [];
    const { isOpen, showsTransactions } = this;
    const heading = underHeading.length > 0 && this.disclosure(t("play.transactions"), "heading",
      showsTransactions, { showsTransactions: !showsTransactions });
    const more = folds && this.disclosure(t("play.more"), "more", isOpen,
      { isOpen: !isOpen, showsTransactions: false });
    return h("div", { "class": "bar", "data-fold": folds && (isLong ? "always" : "narrow"),
      "data-open": isOpen }, h("div", null, first, h("span", { class: "near" }, tools, heading),
      more, extra && h("span", { class: "extra" }, extra),
      showsTransactions ? this.transactions()
        : far.length > 0 && h("span", { class: "far" }, far)));
  }

  /**
   * A menu that serves only the unclean election shows a broker that can be elected.
   * @private
   * @param {string[]} names the bar's buttons
   */
  defaultBroker(names) {
    if (this.actions.isImplied("broker")) return ""; // the engine's choice, as without a menu
    const [only, ...others] = names.filter((name) => this.chooser(name) === "broker");
    return only === "elect-unclean" && others.length === 0
      && this.state?.brokers.find(({ ready }) => ready.includes(only))?.name
      || initialFields().broker;
  }

  /**
   * @private
   * @param {string} name of a button
   * @param {Child} [menu]
   */
  action(name, menu) {
    const { icon: iconName, fields: before } = controlOf(name);
    const { source } = this.#parts;
    const key = hasStage(source) && name === "restart" ? "play.restart-cleanly" : `play.${name}`;
    return h("span", { class: "action" }, menu, before.map((field) => this.field(field)),
      tool(iconName, this.t(key), () => this.press(name),
        { "aria-disabled": !this.isReady(name) }));
  }

  /**
   * @private
   * @param {string} label
   * @param {string} kind
   * @param {boolean} isExpanded
   * @param {{ isOpen?: boolean, showsTransactions: boolean }} change what a press does
   */
  disclosure(label, kind, isExpanded, change) {
    return button([h("span", null, label), icon("down", 18)], () => {
      Object.assign(this, change);
      this.#parts.context.update();
    }, { "class": `tool ${kind}`, "aria-expanded": isExpanded });
  }

  /** @private */
  senderMenus() {
    return /** @type {const} */ (["producer", "topic"])
      .map((menu) => this.has(menu) && h("span", { class: "action" }, this.field(menu)));
  }

  /**
   * They take the place of the other folded buttons, so that the stage stays in view.
   * @private
   */
  transactions() {
    const names = this.underHeading.filter((name) => !this.actions.featured.includes(name));
    return h("span", { "class": "far section", "role": "group",
      "aria-label": this.t("play.transactions") },
    names.filter((name) => !isSwitch(name)).map((name) => this.action(name)),
    this.senderMenus(),
    names.filter(isSwitch).map((name) => this.switchFor(name)));
  }

  /** Returns the switches, or null if there are none. */
  switches() {
    const { underHeading } = this;
    const names = controlNames()
      .filter((name) => isSwitch(name) && this.has(name) && !underHeading.includes(name));
    const settings = this.#parts.cluster()?.settingsView()?.panel;
    if (names.length === 0 && !settings) return null;
    return h("div", { "class": "switches", "data-unknown": !this.described?.on },
      names.map((name) => this.switchFor(name)), settings);
  }

  /**
   * @private
   * @param {string} name
   */
  switchFor(name) {
    const { session } = this.#parts;
    // Like a button, a locked switch takes a press, and the engine then says why it stays.
    const isLocked = (session.answer ?? session.shown)?.controls.locked.includes(name) ?? false;
    const last = session.presses.findLast((each) => each.edit === "switch" && each.name === name);
    const isOn = last?.edit === "switch" && !isLocked ? last.on
      : this.described?.on.includes(name) ?? false;
    return toggle(this.t(`play.${name}`), isOn,
      (checked) => session.press({ edit: "switch", name, on: checked }),
      { "aria-disabled": isLocked });
  }

  /**
   * What the script says about the switches and the records field. Until the engine has answered,
   * that is known only for a preset's.
   * @private
   */
  get described() {
    const { answer, shown, script } = this.#parts.session;
    const { presets, positions } = __KLOG_CONTENT__;
    const isScript = (/** @type {string} */ name) => (presets[name]?.script ?? "") === script;
    return (answer ?? shown)?.controls ?? positions[Object.keys(presets).find(isScript) ?? ""];
  }

  /**
   * Returns the menu that chooses a button's actor, if the lesson has it.
   * @private
   * @param {string} name
   */
  chooser(name) {
    const { actor } = controlOf(name);
    return actor && this.has(actor) ? actor : undefined;
  }

  /**
   * @private
   * @param {string} name
   */
  isReady(name) {
    const { state, fields } = this;
    if (!state) return true;
    const menu = this.chooser(name);
    const actors = { broker: state.brokers, member: state.consumers, producer: state.producers };
    const chosen = menu && actors[menu].find((each) => each.name === fields[menu]);
    const hasRecord = fields.record || this.has("key");
    return (chosen ? chosen.ready : hasRecord ? state.readyWithRecord : state.ready).includes(name);
  }

  /**
   * A button that looks disabled takes a press too: the engine then says why it cannot work.
   * @private
   * @param {string} name
   */
  press(name) {
    const { fields } = this;
    // In the course, a menu stays on a client that gets a peer. An author's follows the new one.
    const menu = ADDS[name];
    const getsPeer = name === "add-member" ? this.isReady("leave") : name === "second-producer";
    const keeps = menu && getsPeer && this.#parts.context.course
      && (this.has(menu) || this.actions.isImplied(menu));
    const choice = keeps ? this.chosen(menu) : "";
    if (keeps && !this.state) this.blankMenu = menu;
    this.#parts.session.press({ ...fields, edit: "button", name,
      ...this.state?.isKafka && { acks: "" }, // there it is a setting of the producer
      broker: this.has("broker") ? fields.broker : "", key: this.has("key") ? fields.key : "" });
    if (menu) fields[menu] = choice;
  }

  /**
   * @private
   * @param {string} name
   * @param {string} value
   */
  set(name, value) {
    this.fields[name] = value;
    if (name === "broker") this.hasChosenBroker = true;
    this.#parts.context.update();
  }

  /**
   * @private
   * @param {string} name
   */
  field(name) {
    const menu = menuOf(name, this.state, this.actions.isImplied(name));
    const label = this.t(`play.field.${name}`);
    if (!menu) {
      return h("label", { class: "field" }, label,
        this.input(name, { type: "number", min: 0, inputmode: "numeric" }));
    }
    return h("span", { class: `menu-${name}` },
      select(label, this.chosen(name), menu, (option) => this.set(name, option)));
  }

  /**
   * Returns what a menu shows: the reader's choice while it is an item, or else the engine's.
   * @private
   * @param {string} name
   */
  chosen(name) {
    const { state, fields: { [name]: value = "" } } = this;
    if (menuOf(name, state, this.actions.isImplied(name))?.some(([each]) => each === value)) {
      return value;
    }
    /** @type {Record<string, string | undefined>} */
    const current = { member: state?.consumer, producer: state?.producer };
    return current[name] ?? initialFields()[name] ?? "";
  }

  /**
   * @private
   * @param {string} name
   * @param {object} props
   */
  input(name, props) {
    return h("input", { value: this.fields[name], ...props,
      oninput: (/** @type {any} */ event) => this.set(name, event.target.value) });
  }

  /** @private */
  recordField() {
    const label = this.t("play.field.record");
    const onkeydown = (/** @type {KeyboardEvent} */ { key, isComposing }) =>
      void (key === "Enter" && !isComposing && this.press("send"));
    const next = this.has("key") ? this.state?.value : this.state?.record;
    return h("span", { class: "field record" }, this.input("record", { ...TEXT, onkeydown,
      "aria-label": label, "placeholder": next ?? label, "enterkeyhint": "send" }));
  }

  /** @private */
  recordsField() {
    const { t, session } = this.#parts;
    const last = session.presses.findLast(({ edit }) => edit === "records");
    const value = last?.edit === "records" ? last.records : this.described?.records ?? "";
    return h("label", { class: "field records" }, t("play.field.records"),
      h("input", { ...TEXT, spellcheck: "false", value,
        onfocus: () => void (this.described || session.replay()), // which fills the field in
        oninput: (/** @type {any} */ { target }) =>
          session.press({ edit: "records", records: target.value }) }));
  }
}
