import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.ControlRecordType;
import org.apache.kafka.common.record.EndTransactionMarker;
import org.apache.kafka.common.record.FileRecords;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.RecordBatch;
import org.apache.kafka.common.record.Records;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.util.Scheduler;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.Cleaner;
import org.apache.kafka.storage.internals.log.CleanerAccess;
import org.apache.kafka.storage.internals.log.FetchDataInfo;
import org.apache.kafka.storage.internals.log.LogAppendInfo;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.apache.kafka.storage.internals.log.LogToClean;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.RecordValidationException;
import org.apache.kafka.storage.internals.log.SkimpyOffsetMap;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.internals.log.VerificationGuard;
import org.apache.kafka.storage.internals.utils.Throttler;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

/**
 * Drives Kafka's UnifiedLog and Cleaner under a clock that the caller sets.
 *
 * <p>Each line of stdin is a JSON request with "op" and "dir", and gets one line of JSON on stdout.
 * A refusal by Kafka has "code" and "message"; any other exception has "failure". The Go client,
 * logdriver.go, documents the operations. The process exits at the end of its input.
 */
public final class LogDriver {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final BrokerTopicStats STATS = new BrokerTopicStats();
    private static final ScheduledThreadPoolExecutor IDLE = new ScheduledThreadPoolExecutor(1);

    private final File dir;
    private final Clock clock = new Clock();
    private final Tasks tasks = new Tasks();
    private UnifiedLog log;
    private int mapBytes;
    private Optional<Long> cleanedTo = Optional.empty();

    private LogDriver(String dir) {
        this.dir = new File(dir);
    }

    public static void main(String[] args) throws IOException {
        PrintStream out = new PrintStream(System.out, false, StandardCharsets.UTF_8);
        System.setOut(System.err); // Kafka's logging must not mix with the replies
        BufferedReader in =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Map<String, LogDriver> logs = new HashMap<>();
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            JsonNode request = JSON.readTree(line);
            out.println(logs.computeIfAbsent(request.path("dir").asText(), LogDriver::new)
                .answer(request));
            out.flush();
        }
        System.exit(0);
    }

    private ObjectNode answer(JsonNode request) {
        ObjectNode reply = JSON.createObjectNode();
        try {
            try {
                run(request, reply);
            } finally {
                tasks.runPending();
                stampFiles();
            }
        } catch (RecordValidationException e) {
            refuse(reply, e.invalidException());
        } catch (ApiException e) {
            refuse(reply, e);
        } catch (Exception e) {
            e.printStackTrace();
            reply.put("failure", e.toString());
        }
        return reply;
    }

    private static void refuse(ObjectNode reply, ApiException e) {
        reply.put("code", Errors.forException(e).code()).put("message", e.getMessage());
    }

    private void run(JsonNode request, ObjectNode reply) throws Exception {
        String op = request.path("op").asText();
        if (!op.equals("time") && op.equals("open") != (log == null)) {
            throw new IllegalStateException(log == null ? "log is closed" : "log is already open");
        }
        long offset = request.path("offset").asLong();
        switch (op) {
            case "open" -> open(request);
            case "time" -> clock.set(request.path("ms").asLong());
            case "append" -> append(request, reply);
            case "marker" -> appendMarker(request, reply);
            case "deleteRecords" -> log.maybeIncrementLogStartOffset(
                offset, LogStartOffsetIncrementReason.ClientRecordDeletion);
            case "highWatermark" -> log.updateHighWatermark(offset);
            case "truncate" -> log.truncateTo(offset);
            case "roll" -> log.roll();
            case "flush" -> log.flush(false);
            case "retain" -> reply.put("deleted", log.deleteOldSegments());
            case "compact" -> compact(request.path("whole").asBoolean(), reply);
            case "expireProducers" -> log.removeExpiredProducers(clock.milliseconds());
            case "read" -> read(offset, request, reply);
            case "search" -> search(request.path("ms").asLong(), reply);
            case "state" -> state(reply);
            case "close", "kill" -> stop(op.equals("close"));
            default -> throw new IllegalArgumentException("unknown op " + op);
        }
    }

    private void open(JsonNode request) throws IOException {
        Properties settings = new Properties();
        for (Map.Entry<String, JsonNode> e : request.path("settings").properties()) {
            if (!LogConfig.configKeys().containsKey(e.getKey())) {
                throw new IllegalArgumentException("unknown topic setting " + e.getKey());
            }
            settings.put(e.getKey(), e.getValue().asText());
        }
        clock.set(request.path("ms").asLong());
        for (File file : logFiles()) { // written earlier, perhaps by another program
            clock.shown.add(Math.min(file.lastModified(), clock.now));
        }
        stampFiles();
        cleanedTo = Optional.empty();
        mapBytes = request.path("mapBytes").asInt();
        int expiration = request.path("producerIdExpirationMs").asInt();
        log = UnifiedLog.create(dir, new LogConfig(settings), request.path("logStart").asLong(),
            request.path("recoveryPoint").asLong(), tasks, STATS, clock, 900_000,
            new ProducerStateManagerConfig(expiration, false), 600_000,
            new LogDirFailureChannel(1), request.path("clean").asBoolean(), Optional.empty());
    }

    private void stop(boolean clean) {
        if (clean) {
            log.flush(true);
            log.close();
        } else {
            log.closeHandlers();
        }
        log.removeLogMetrics();
        log = null;
    }

    private void append(JsonNode request, ObjectNode reply) throws IOException {
        MemoryRecords records =
            MemoryRecords.readableRecords(ByteBuffer.wrap(request.path("batch").binaryValue()));
        long end = log.logEndOffset();
        int leaderEpoch = request.path("leaderEpoch").asInt();
        LogAppendInfo info = request.has("transactionVersion")
            ? appendVerified(records, leaderEpoch, request.path("transactionVersion").asInt())
            : log.appendAsLeader(records, leaderEpoch);
        reply.put("baseOffset", info.firstOffset()).put("lastOffset", info.lastOffset());
        reply.put("appendTime", info.logAppendTime()).put("duplicate", log.logEndOffset() == end);
    }

    /** Appends as ReplicaManager does after the coordinator has agreed. */
    private LogAppendInfo appendVerified(MemoryRecords records, int leaderEpoch, int version) {
        RecordBatch batch = records.firstBatch();
        VerificationGuard guard = log.maybeStartTransactionVerification(
            batch.producerId(), batch.baseSequence(), batch.producerEpoch(), version >= 2);
        return log.appendAsLeader(
            records, leaderEpoch, AppendOrigin.CLIENT, RequestLocal.noCaching(), guard);
    }

    private void appendMarker(JsonNode request, ObjectNode reply) throws IOException {
        EndTransactionMarker marker = new EndTransactionMarker(
            request.path("commit").asBoolean() ? ControlRecordType.COMMIT : ControlRecordType.ABORT,
            request.path("coordinatorEpoch").asInt());
        MemoryRecords records = MemoryRecords.withEndTransactionMarker(clock.milliseconds(),
            request.path("producerId").asLong(), request.path("producerEpoch").shortValue(), marker);
        LogAppendInfo info = log.appendAsLeader(records, 0, AppendOrigin.COORDINATOR);
        reply.put("baseOffset", info.firstOffset()).put("lastOffset", info.lastOffset());
    }

    /** Chooses the range and tests the dirty ratio as LogCleanerManager does, then runs a pass. */
    private void compact(boolean whole, ObjectNode reply) throws Exception {
        LogToClean work = CleanerAccess.nextPass(
            log, whole ? Optional.empty() : cleanedTo, clock.milliseconds());
        reply.put("firstDirty", work.firstDirtyOffset());
        reply.put("firstUncleanable", work.firstUncleanableOffset());
        if (!log.config().compact || work.totalBytes() == 0
                || work.cleanableRatio() <= log.config().minCleanableRatio) {
            return;
        }
        Throttler unlimited = new Throttler(Double.MAX_VALUE, 300, "cleaner-io", "bytes", clock);
        Cleaner cleaner = new Cleaner(
            0, new SkimpyOffsetMap(mapBytes), 1 << 18, 1 << 24, 0.9, unlimited, clock, p -> { });
        cleanedTo = Optional.of(cleaner.clean(work).getKey());
        reply.put("ran", true);
    }

    private void read(long offset, JsonNode request, ObjectNode reply) throws IOException {
        FetchIsolation limit = FetchIsolation.valueOf(request.path("isolation").asText());
        FetchDataInfo info = log.read(offset, request.path("maxBytes").asInt(), limit, true);
        ArrayNode aborted = reply.putArray("aborted");
        info.abortedTransactions.ifPresent(all -> all.forEach(txn -> aborted.addObject()
            .put("producerId", txn.producerId()).put("firstOffset", txn.firstOffset())));
        Records records = info.records;
        ByteBuffer bytes = ByteBuffer.allocate(records.sizeInBytes());
        if (records instanceof FileRecords file) {
            file.readInto(bytes, 0);
        } else {
            bytes.put(((MemoryRecords) records).buffer());
        }
        reply.put("bytes", bytes.array());
    }

    private void search(long timestamp, ObjectNode reply) {
        Optional<FileRecords.TimestampAndOffset> found =
            log.fetchOffsetByTimestamp(timestamp, Optional.empty()).timestampAndOffsetOpt();
        reply.put("offset", found.map(f -> f.offset).orElse(-1L));
        reply.put("timestamp", found.map(f -> f.timestamp).orElse(-1L));
    }

    private void state(ObjectNode reply) {
        reply.put("logStart", log.logStartOffset()).put("logEnd", log.logEndOffset());
        reply.put("highWatermark", log.highWatermark()).put("recoveryPoint", log.recoveryPoint());
        reply.put("lastStable", log.lastStableOffset());
        ArrayNode segments = reply.putArray("segments");
        for (LogSegment s : log.logSegments()) {
            segments.addObject().put("baseOffset", s.baseOffset()).put("size", s.size())
                .put("modified", s.lastModified());
        }
        ArrayNode producers = reply.putArray("producers");
        new TreeMap<>(log.producerStateManager().activeProducers()).forEach((id, entry) -> {
            ArrayNode batches = producers.addObject().put("id", id)
                .put("epoch", entry.producerEpoch()).put("lastTimestamp", entry.lastTimestamp())
                .put("coordinatorEpoch", entry.coordinatorEpoch())
                .put("transactionStart", entry.currentTxnFirstOffset().orElse(-1))
                .putArray("batches");
            entry.batchMetadata().forEach(b -> batches.addObject()
                .put("firstSequence", b.firstSeq()).put("lastSequence", b.lastSeq)
                .put("baseOffset", b.firstOffset()).put("lastOffset", b.lastOffset));
        });
    }

    /**
     * Moves modification times to our clock. A time that the clock has never shown was set by the
     * operating system, so that file has been written since the last call.
     */
    private void stampFiles() throws IOException {
        for (File file : logFiles()) {
            if (!clock.shown.contains(file.lastModified())) {
                Files.setLastModifiedTime(file.toPath(), FileTime.fromMillis(clock.now));
            }
        }
    }

    private File[] logFiles() {
        File[] files = dir.listFiles((parent, name) -> name.endsWith(".log"));
        return files == null ? new File[0] : files;
    }

    /** A clock that moves only when it is set. */
    private static final class Clock implements Time {
        final Set<Long> shown = new HashSet<>();
        long now;

        void set(long ms) {
            now = ms;
            shown.add(ms);
        }

        @Override
        public long milliseconds() {
            return now;
        }

        @Override
        public long nanoseconds() {
            return TimeUnit.MILLISECONDS.toNanos(now);
        }

        @Override
        public void sleep(long ms) { }

        @Override
        public void waitObject(Object monitor, Supplier<Boolean> condition, long deadlineMs) {
            throw new UnsupportedOperationException("nothing waits on this clock");
        }
    }

    /** Runs one-off tasks after each request, whatever their delay, and no periodic task. */
    private static final class Tasks implements Scheduler {
        private final Queue<Runnable> pending = new ArrayDeque<>();

        void runPending() {
            while (!pending.isEmpty()) {
                pending.remove().run();
            }
        }

        @Override
        public ScheduledFuture<?> schedule(String name, Runnable task, long delay, long period) {
            if (period < 0) {
                pending.add(task);
            }
            return IDLE.schedule(() -> { }, 0, TimeUnit.SECONDS); // for the caller to cancel
        }

        @Override
        public void startup() { }

        @Override
        public void shutdown() { }

        @Override
        public void resizeThreadPool(int size) { }
    }
}
