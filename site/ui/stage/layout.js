// The geometry of the stage: all that the drawing knows about where things stand.
//
// An arranger makes it from the cast and the size, and never from the time, so that controls stay
// still. Only who has a seat, and so which wires there are, depends on the moment.

/** @import { StoryTables } from "../../embed/klog.mjs" */
/** @import { Event } from "../player/recording.js" */
/** @import { Cast } from "./cast.js" */
/** @import { Box, Point } from "./geometry.js" */
/** @import { Moment } from "./moment.js" */

/**
 * What there is to fill, and for which buttons: faults is their number on each broker.
 * @typedef {{ width: number, height: number, faults: number, hasMemberButtons: boolean }} Space
 */
/** @typedef {(cast: Cast, space: Space) => Layout} Arranger */

/**
 * @typedef {object} Layout
 * @property {number} height at least that of the space
 * @property {number} width
 * @property {boolean} isNarrow records flow down, and not to the right
 * @property {boolean} isCompact margins and words are at their smallest
 * @property {boolean} isCluster
 * @property {boolean} [isPlain] no lines between logs
 *
 * @property {Map<string, Box>} cards by broker
 * @property {Box} area all the cards together
 * @property {number} head the height of a lone broker's title
 * @property {number} titleEnd its right edge
 * @property {number} titleLift how far it is above the middle of a card, and the buttons below
 * @property {number} buttons the left edge of a broker's faults
 * @property {number} buttonsEnd
 * @property {boolean} isFolded one button opens them
 * @property {Row[]} rows
 * @property {number} pageSize how many partitions show at once
 * @property {number} axis the line of offsets
 * @property {number} slots how many offsets show at once
 * @property {number} start the left edge of the first slot
 * @property {number} pitch the width of a slot
 *
 * @property {(moment: Moment) => [client: string, Seat][]} seats
 * @property {Box} coordinator
 * @property {boolean} keepsCoordinator or else it only comes for its events
 * @property {{ group: string, box: Box }[]} [groups]
 * @property {Box | null} [lists] the order in which records were sent, and processed
 * @property {Box | null} [outside] what has happened outside Kafka
 * @property {Box | null} [legend]
 * @property {Box} [buffer] within the producer's card
 * @property {Box} [panel] at the foot, for a quantity that is drawn to scale
 * @property {string} [panelName] which quantity that is
 *
 * @property {(moment: Moment) => Wire[]} wires all but the followers'
 * @property {(from: Box, to: Box, leader?: Box) => Point[] | null} route between two servers
 * @property {Box[]} solids what no chip may cover, apart from the actors and the boxes above
 * @property {(at: Point, w: number) => Point} confine moves a chip to where it may be
 * @property {number} fall how far below its wire a dropped message lies
 * @property {number} [clearance] the widest chip that passes everywhere
 * @property {Point[]} [parking] a path on which chips may rest, besides their own wires
 * @property {[knot: Point, end: Point]} [hanger] the string on which a held request hangs
 * @property {(event: Event, path: Point[], w: number) => Flight | null} [flight] of a chip that
 *   need not search its wire for room
 */

/**
 * A log's place. The lines over and under its cells are at y; null where there is no room.
 * @typedef {object} Row
 * @property {string} broker
 * @property {number} index among the partitions of the page
 * @property {Box} card
 * @property {number} y the top of the cells
 * @property {number} h their height
 * @property {number | null} over the broker's flags, and the names of segments
 * @property {number} [overStart] where that line begins, if not with the cells
 * @property {number[]} flags the committed offsets
 * @property {number} [flagSize] of their text
 * @property {number | null} captions the age of each record, or else the name of its batch
 * @property {number | null} note
 */

/**
 * The lines of a consumer's strip, which has the columns of the log.
 * @typedef {object} Strip
 * @property {number} index of its partition among those of the page
 * @property {Box} [card] its own, with the name of a consumer that is drawn elsewhere
 * @property {number} y the top of the marks
 * @property {number} h their height
 * @property {number} flag the line of the position
 * @property {number} flagSize of its text
 * @property {number | null} note
 * @property {[top: number, bottom: number] | null} guides dotted lines from the log
 */

/**
 * A client's place: a circle with a caption, a card that contains both, or else a tile.
 * @typedef {object} Seat
 * @property {Box} box
 * @property {(card: Box, y: number) => Point[]} toBroker given the level of the log in question
 * @property {(box: Box) => Point[]} toCoordinator
 * @property {number} [others] how many more clients share it
 * @property {boolean} [hasChain] it is a card that shows how a producer picks partitions
 * @property {Box} [caption]
 * @property {"start" | "middle" | "end"} [align] of the caption; "middle" is under the circle
 * @property {Box} [face] the circle, if the box is a card
 * @property {Strip[] | undefined} [strips] one for each partition on the stage
 * @property {(w: number, coordinator: Box | null) => Point[]} [track] the way of a chip from here
 *   to the broker or the coordinator, where its wire has no room for it
 * @property {Point} [rest] where its messages wait, if not half way
 * @property {Box | null} [button] a member's fault: a part of the box, or the box itself
 * @property {"left" | "corner" | null} [glyph] its place in a tile
 * @property {boolean} [isSteady] the name stays at the top of a tile
 */

/**
 * @typedef {object} Wire
 * @property {Point[] | null} path null if an end is not on the stage
 * @property {string} [name]
 * @property {string} [colour]
 * @property {"start" | "end"} [head] where an arrowhead shows which way records flow
 * @property {boolean} [isDown]
 * @property {StoryTables["assignments"]["standing"]} [standing] if it shows an assignment
 */
/** @typedef {{ path: Point[], track: Point[] }} Flight a message's arrow, and its chip's way */

export const STANDARD_HEIGHT = 288;
/** A producer's card: its lines on a narrow stage, and its wire's height over the foot if wide. */
export const CHAIN = { head: 42, line: 30, most: 3, port: 30 };
export const BUTTON = { w: 62, h: 44, folded: 44 };
