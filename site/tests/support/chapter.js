// Chapter 3 as a reader finds it: one demo element for each section, questions and check marks.

import { demoOf, languages } from "./fixture.js";
import { text } from "./messages.js";

/** The sections of the chapter's demo, with their sizes in the Thai golden file. */
export const sections = { "frame": "629", "header-v2": "805", "length-check": "434",
  "offsets": "634", "acks": "1,027", "torn-tail": "1,124" };

/** Opens the sections of "Going deeper". */
export const unfold = (page) => page.locator("details.fold").evaluateAll((folds) => {
  for (const fold of folds) fold.open = true;
});

export async function openChapter({ page, site }, lang) {
  await page.goto(`${site.url}${languages[lang].path}03-produce.html`);
  await unfold(page);
  return chapterOn(page, lang);
}

/** @param {import("@playwright/test").Page} page */
export function chapterOn(page, lang) {
  const button = (parent, key) =>
    parent.getByRole("button", { name: text(lang, key), exact: true });
  // A role query over a whole chapter is slow. questions.spec.js checks the regions' names.
  const [quizzes, predicts] = [page.locator("section.quiz"), page.locator("section.predict")];
  return {
    quizzes, predicts,
    section: (id) => demoOf(page.locator(`klog-demo[section=${id}]`), lang),
    quiz(index = 0) {
      const region = quizzes.nth(index);
      return { region, radios: region.getByRole("radio"), check: button(region, "quiz.check"),
        status: region.getByRole("status") };
    },
    predict(index = 0) {
      const region = predicts.nth(index);
      return { region, guess: region.getByLabel(text(lang, "predict.guess")),
        run: button(region, "predict.run"), status: region.getByRole("status"),
        answer: region.getByText(text(lang, "page.predictValue")).first() };
    },
    /** The sections that have a check mark. */
    verified: page.locator("[data-sections]", { hasText: `✓ ${text(lang, "progress.verified")}` }),
  };
}
