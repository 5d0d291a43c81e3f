// kafkajs's group consumer: ADDRESS GROUP TOPIC.
// scripts/check/clients/main.go says what a driver does.

import { text } from "node:stream/consumers";
import kafkajs from "kafkajs";

const [address, groupId, topic] = process.argv.slice(2);
// Its default logger writes to standard output, which is for the records.
const logCreator = () => ({ log }) => console.error(JSON.stringify(log));
const consumer = new kafkajs.Kafka({ brokers: [address], logCreator }).consumer({ groupId });

await consumer.connect();
await consumer.subscribe({ topic, fromBeginning: true });
await consumer.run({ eachMessage: async ({ message }) => console.log(String(message.value)) });
await text(process.stdin);
await consumer.disconnect();
