export default { lessons: ["index", "lost", "torn", "steps"] };
