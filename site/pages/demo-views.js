// What a page of the course downloads for its demos, as one part.

export { DemoCard } from "../embed/element/demo-card.js";
export { withDemo } from "../ui/demo/views.js";
