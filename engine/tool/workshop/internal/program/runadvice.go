package program

// runAdvice explains run-time errors. The first row that matches is used.
var runAdvice = []advice{
	{
		reported: `(?s)^fail: (.*)`,
		en:       "The program calls fail(): {0}",
		th:       "โปรแกรมเรียก fail(): {0}",
	},
	{
		reported: `^a bool is compared with its number`,
		en: "Python takes True for 1 and False for 0, but our Python cannot mix them in a " +
			"comparison or among keys. Use only one kind, or convert with:",
		th: "Python ถือว่า True เท่ากับ 1 และ False เท่ากับ 0 แต่ Python ของเรานำมาเทียบกันหรือใช้เป็น key " +
			"ปนกันไม่ได้ ให้เลือกใช้แบบเดียว หรือแปลงด้วย",
		example: "int(ok)",
	},
	{
		reported: `^unknown (?:binary op: (?:bool \S+ (?:int|float|bool)|(?:int|float) \S+ bool)|` +
			`unary op: \S+ bool)$|(?:bool [<>]=? (?:int|float)|(?:int|float) [<>]=? bool) not impl`,
		en:      `Our Python cannot calculate with True or False. Use "and" and "or", or convert with:`,
		th:      `Python ของเรานำ True และ False มาคำนวณไม่ได้ ให้ใช้ "and" กับ "or" หรือแปลงด้วย`,
		example: "int(ok)",
	},
	{
		reported: `^(?:unhandled index operation |invalid slice operand |len: value of type |` +
			`unknown binary op: (?:\w+ \S+ )?)(dict_\w+|generator|enumerate|zip|reversed)\b`,
		en:      "A value of type {0} is not a list or a set. Make one of it first:",
		th:      "ค่าชนิด {0} ไม่ใช่ list หรือ set ให้แปลงก่อน เช่น",
		example: "list(items)",
	},
	{
		reported: `(\w+) is not a list$`,
		en:       "A value of type {0} is not a list. Make one of it first:",
		th:       "ค่าชนิด {0} ไม่ใช่ list ให้แปลงก่อน เช่น",
		example:  "list(items)",
	},
	{
		reported: `(?:string|bytes)(?: has no \.(?:elem|codepoint)| value is not iterable|` +
			`, want iterable)|iterable(?:, not|:) (?:string|bytes)$`,
		en:      "To run over a string or bytes in our Python, write:",
		th:      "ถ้าจะวน loop บน string หรือ bytes ใน Python ของเรา ให้เขียนว่า",
		example: "[text[i] for i in range(len(text))]",
	},
	{
		reported: `^(\w+): unusual character (\S+)`,
		en:       "In our Python, {0}() cannot handle the character {1}. Replace it first.",
		th:       "{0}() ใน Python ของเราใช้กับอักขระ {1} ไม่ได้ ให้เปลี่ยนหรือตัดอักขระนั้นออก",
	},
	{
		reported: `^(\w+): empty string beyond`,
		en:       "{0}() looks for an empty string, but starts after its end. Test for that first.",
		th:       "{0}() กำลังหา string ว่าง แต่ตำแหน่งเริ่มอยู่หลังตำแหน่งจบ ให้ตรวจกรณีนี้ก่อน",
	},
	{
		reported: `^rsplit: separators overlap`,
		en:       "In our Python, rsplit() cannot handle separators that overlap. Write:",
		th:       "rsplit() ใน Python ของเราใช้กับตัวคั่นที่ซ้อนทับกันไม่ได้ ให้เขียนว่า",
		example:  "text.rpartition(separator)",
	},
	{
		reported: `^format: !r of a string`,
		en:       "In our Python, only an f-string takes !r with a string:",
		th:       "ใน Python ของเรา ใช้ !r กับ string ได้เฉพาะใน f-string เช่น",
		example:  `f"{x!r}"`,
	},
	{
		reported: `^the values do not match the template`,
		en:       "The values after % do not match the string before it. An f-string is simpler:",
		th:       "ค่าที่อยู่หลัง % ไม่ตรงกับ string ข้างหน้า ใช้ f-string จะง่ายกว่า เช่น",
		example:  `f"order {x}"`,
	},
	{
		reported: `^bytes: got a string`,
		en:       "bytes() takes a list of numbers, not a string. For a fixed text, write:",
		th:       "bytes() รับ list ของตัวเลข ไม่ใช่ string ถ้าเป็นข้อความตายตัวให้เขียนว่า",
		example:  `b"tea"`,
	},
	{
		reported: `^(\w+): Python refuses these arguments`,
		en:       "{0}() does not take these arguments in Python. Check their types and names.",
		th:       "{0}() ใน Python ไม่รับ argument แบบนี้ ให้ตรวจชนิดและชื่อของ argument",
	},
	{
		reported: `^result is not a number`,
		en:       "This line makes NaN, which our Python does not have. For a missing number, use None.",
		th:       "บรรทัดนี้ได้ผลเป็น NaN ซึ่ง Python ของเราไม่มี ถ้าจะบอกว่ายังไม่มีค่าให้ใช้ None",
	},
	{
		reported: `^NoneType has no (\.\w+)`,
		en:       "The value before {0} is None. Test it first:",
		th:       "ค่าที่อยู่หน้า {0} เป็น None ให้ตรวจก่อนใช้ เช่น",
		example:  "if x is not None:",
	},
	{
		reported: ` has no \.from_bytes `,
		en:       "Our Python has no int.from_bytes. Write:",
		th:       "Python ของเราไม่มี int.from_bytes ให้เขียนว่า",
		example:  "uint32(data, at)",
	},
	{
		reported: `^builtin_function_or_method has no \.fromkeys`,
		en:       "Our Python has no dict.fromkeys. Write:",
		th:       "Python ของเราไม่มี dict.fromkeys ให้เขียนว่า",
		example:  "{key: 0 for key in keys}",
	},
	{
		reported: `^(?:builtin_function_or_method|function) has no (\.\w+)`,
		en:       "The value before {0} is a function, which has no {0}. Is a () missing?",
		th:       "ค่าที่อยู่หน้า {0} เป็น function จึงไม่มี {0} ลืมเติม () หรือเปล่า",
	},
	{
		reported: `^list has no \.sort `,
		en:       "A list has no .sort in our Python. Write:",
		th:       "list ใน Python ของเราไม่มี .sort ให้เขียนว่า",
		example:  "items = sorted(items)",
	},
	{
		reported: `^list has no \.reverse `,
		en:       "A list has no .reverse in our Python. Write:",
		th:       "list ใน Python ของเราไม่มี .reverse ให้เขียนว่า",
		example:  "items = items[::-1]",
	},
	{
		reported: `^list has no \.count `,
		en:       "A list has no .count in our Python. Write:",
		th:       "list ใน Python ของเราไม่มี .count ให้เขียนว่า",
		example:  "len([x for x in items if x == value])",
	},
	{
		reported: `^(list|dict|set) has no \.copy `,
		en:       "A {0} has no .copy in our Python. Write: {0}(items)",
		th:       "{0} ใน Python ของเราไม่มี .copy ให้เขียนว่า {0}(items)",
	},
	{
		reported: `^(\w+) has no (\.\w+) .*did you mean (\.\w+)`,
		en:       "This {0} has no {1}. Did you mean {2}?",
		th:       "{0} ไม่มี {1} หมายถึง {2} หรือเปล่า",
	},
	{
		reported: `^(\w+) has no (\.\w+) `,
		en:       "This {0} has no {1}.",
		th:       "{0} ไม่มี {1}",
	},
	{
		reported: `^can't assign to (\.\w+) field of (\w+)`,
		en:       "You cannot set {0} of this {1}. Keep your own data in a dict.",
		th:       "กำหนดค่า {0} ของ {1} ไม่ได้ ให้เก็บข้อมูลของคุณเองไว้ใน dict",
	},
	{
		reported: `^key (.*) not in dict$`,
		en:       `The dict has no key {0}. Test for it with "in", or write:`,
		th:       `dict นี้ไม่มี key {0} ให้ตรวจด้วย "in" ก่อน หรือเขียนว่า`,
		example:  "items.get(key, default)",
	},
	{
		reported: `^duplicate key: (.*)`,
		en:       "This dict has the key {0} twice. Leave out the first.",
		th:       "dict นี้มี key {0} ซ้ำสองครั้ง ให้ตัดตัวแรกออก",
	},
	{
		reported: `^(\w+): (?:missing key|element not found|value not in list)`,
		en:       `{0}() cannot find that item. Test for it with "in" first.`,
		th:       `{0}() หาสมาชิกตัวนั้นไม่เจอ ให้ตรวจด้วย "in" ก่อน`,
	},
	{
		reported: `index (\S+) out of range: empty (\w+)`,
		en:       "The {1} is empty, so it has no index {0}.",
		th:       "{1} นี้ว่าง จึงไม่มี index {0}",
	},
	{
		reported: `(\w+) index (\S+) out of range \[\S+:(\d+)\]`,
		en:       "The {0} has no index {1}. Its last index is {2}.",
		th:       "{0} นี้ไม่มี index {1} เพราะ index สุดท้ายคือ {2}",
	},
	{
		reported: `^(min|max): argument is an empty`,
		en:       "{0}() got no items. Test for that first:",
		th:       "{0}() ใช้กับค่าที่ไม่มีสมาชิกไม่ได้ ให้ตรวจก่อน เช่น",
		example:  "if items:",
	},
	{
		reported: `^(min|max): unexpected keyword argument "default"`,
		en:       "{0}() has no default in our Python. Write: {0}(items) if items else default",
		th:       "{0}() ใน Python ของเราไม่มี default ให้เขียนว่า {0}(items) if items else default",
	},
	{
		reported: `during iteration$`,
		en:       "A loop cannot change the collection that it runs over. Loop over a copy:",
		th:       "แก้ collection ที่กำลังวน loop อยู่ไม่ได้ ให้วนบนสำเนาแทน เช่น",
		example:  "for x in list(items):",
	},
	{
		reported: `^local variable (\S+) referenced before`,
		en: "{0} has no value yet in this function. " +
			"To change a value outside the function, keep it in a dict:",
		th:      "ใน function นี้ {0} ยังไม่มีค่า ถ้าจะแก้ค่าที่อยู่นอก function ให้เก็บไว้ใน dict เช่น",
		example: `state["count"] += 1`,
	},
	{
		reported: `^global variable (\S+) referenced before`,
		en:       "{0} has no value, because no line has set it since the program started.",
		th:       "{0} ยังไม่มีค่า เพราะตั้งแต่โปรแกรมเริ่มรอบนี้ยังไม่มีบรรทัดใดกำหนดค่าให้",
	},
	{
		reported: `^function (\S+) called recursively`,
		en:       "{0}() calls itself, which our Python does not allow. Use a while loop.",
		th:       "{0}() เรียกตัวเอง ซึ่ง Python ของเราไม่อนุญาต ให้ใช้ while แทน",
	},
	{
		reported: `^function (\S+) (?:accepts|missing|got)`,
		en:       "The arguments do not match the definition of {0}().",
		th:       "argument ไม่ตรงกับที่ประกาศไว้ใน {0}()",
	},
	{
		reported: `^unknown binary op: (?:string \+ int|int \+ string)`,
		en:       "A string and a number cannot be added. Write:",
		th:       "นำ string มาบวกกับตัวเลขไม่ได้ ให้เขียนว่า",
		example:  `"order " + str(x)`,
	},
	{
		reported: `NoneType \S+ int|int \S+ NoneType`,
		en:       "This line uses None as a number. Test for None first, or write:",
		th:       "บรรทัดนี้ใช้ None เป็นตัวเลข ให้ตรวจก่อนว่าเป็น None หรือไม่ หรือเขียนว่า",
		example:  "(x or 0)",
	},
	{
		reported: `^unknown binary op: (\w+) (.+) (\w+)$`,
		en:       `"{1}" does not work between the types {0} and {2}.`,
		th:       `ใช้ "{1}" ระหว่าง {0} กับ {2} ไม่ได้`,
	},
	{
		reported: `(\w+) [<>]=? (\w+) not implemented`,
		en: "The types {0} and {1} cannot be sorted or compared by size. " +
			"Compare numbers instead, such as their offsets.",
		th: "เทียบมากน้อยระหว่าง {0} กับ {1} ไม่ได้ ให้เทียบตัวเลขแทน เช่น offset",
	},
	{
		reported: `^unhandled index operation (order|record|batch)\[`,
		en:       "Read a field of this {0} with a dot, not with square brackets.",
		th:       "ให้อ่าน field ของ {0} ด้วยจุด ไม่ใช่วงเล็บเหลี่ยม",
	},
	{
		reported: `^unhandled index operation (\w+)\[`,
		en:       "A value of type {0} has no items to read with square brackets.",
		th:       "ค่าชนิด {0} ใช้วงเล็บเหลี่ยมอ่านสมาชิกไม่ได้",
	},
	{
		reported: `^(?:builtin_function_or_method|function) value is not iterable`,
		en:       "This loop runs over a function. Add () to call it.",
		th:       "loop นี้วนบนตัว function ให้เติม () เพื่อเรียกใช้",
	},
	{
		reported: `^(\w+) value is not iterable`,
		en:       "A loop cannot run over a value of type {0}.",
		th:       "วน loop บนค่าชนิด {0} ไม่ได้",
	},
	{
		reported: `^invalid call of non-function \((\w+)\)`,
		en:       "This {0} is not a function. Leave out the ().",
		th:       "{0} ไม่ใช่ function ให้ลบ () ออก",
	},
	{
		reported: `unhashable(?: type)?: (\w+)`,
		en:       "A {0} cannot be a key. Use a number, a string or a tuple.",
		th:       "ใช้ {0} เป็น key ไม่ได้ ให้ใช้ตัวเลข string หรือ tuple",
	},
	{
		reported: `in sequence assignment$|values to unpack`,
		en:       "The value does not have one item for each name that it is assigned to.",
		th:       "จำนวนสมาชิกของค่านี้ไม่ตรงกับจำนวนตัวแปรที่รอรับ",
	},
	{
		reported: `(?:division|modulo) by zero$`,
		en:       "This line divides by zero.",
		th:       "บรรทัดนี้หารด้วยศูนย์",
	},
	{
		reported: `^range is longer than (\d+)`,
		en:       "A range may have at most {0} numbers. For an endless loop, write:",
		th:       "range มีสมาชิกได้ไม่เกิน {0} ตัว ถ้าจะวนไม่รู้จบให้เขียนว่า",
		example:  "while True:",
	},
	{
		reported: `^next: not a generator`,
		en:       "next() takes a generator, not a list or another collection. Write:",
		th:       "next() รับ generator ไม่ใช่ list หรือ collection อื่น ให้เขียนว่า",
		example:  "next((x for x in items), None)",
	},
	{
		reported: `^next: no item`,
		en:       "next() found no item. Give it a default:",
		th:       "next() ไม่เจอสมาชิกเลย ให้ใส่ค่า default เช่น",
		example:  "next((x for x in items), None)",
	},
	{
		reported: `(?s)^cannot format (\w+) with (.*)`,
		en:       `Our Python cannot write a value of type {0} in the format ":{1}".`,
		th:       `Python ของเราแสดงค่าชนิด {0} ด้วย format ":{1}" ไม่ได้`,
	},
	{
		reported: `^unknown conversion|^format spec features`,
		en:       "In our Python, only an f-string takes a format, such as a width or a precision:",
		th:       "ใน Python ของเรา กำหนด format เช่นความกว้างหรือจำนวนทศนิยมได้เฉพาะใน f-string เช่น",
		example:  `f"{x:5.2f}"`,
	},
	{
		reported: `^int too large to convert to float`,
		en:       "This whole number is too large to mix with a fraction. Cap it first:",
		th:       "จำนวนเต็มนี้ใหญ่เกินกว่าจะคำนวณร่วมกับทศนิยม ให้จำกัดค่าก่อน เช่น",
		example:  "0.1 * min(1 << tries, 300)",
	},
	{
		reported: `^value is nested too deeply`,
		en:       "A value on this line is nested too deeply, or contains itself.",
		th:       "ค่าในบรรทัดนี้ซ้อนกันลึกเกินไป หรือมีตัวเองอยู่ข้างใน",
	},
	{
		reported: `^value is too large|count .*too large`,
		en:       "This line would make a value that is too large.",
		th:       "บรรทัดนี้สร้างค่าที่ใหญ่เกินไป",
	},
}
