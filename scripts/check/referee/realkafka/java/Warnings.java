import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.Errors;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.Logger;
import org.apache.logging.log4j.core.appender.AbstractAppender;

/**
 * Reports each warning and error in a client's log as an event. It identifies a line by its level,
 * its place in the source and the errors that it mentions, and leaves out Kafka's sentence.
 */
final class Warnings extends AbstractAppender {
    private static final Pattern CLIENT_ID = Pattern.compile("clientId=([^,\\]]+)");
    private static final Pattern EXCEPTION = Pattern.compile("\\b[A-Z]\\w+Exception\\b");

    private Warnings() {
        super("warnings", null, null, true, null);
    }

    static void watch() {
        Warnings appender = new Warnings();
        appender.start();
        ((Logger) LogManager.getRootLogger()).addAppender(appender);
    }

    @Override
    public boolean requiresLocation() {
        return true;
    }

    @Override
    public void append(LogEvent event) {
        String text = event.getMessage().getFormattedMessage();
        Matcher client = CLIENT_ID.matcher(text);
        if (!event.getLevel().isMoreSpecificThan(Level.WARN) || !client.find()) {
            return;
        }
        StackTraceElement source = event.getSource();
        String line = String.format("%s %s.%s:%d %s", event.getLevel(),
            source.getFileName().replace(".java", ""), source.getMethodName(),
            source.getLineNumber(), String.join(",", errorsIn(text + " " + event.getThrown())));
        Clients.EVENTS.add(
            new Clients.Event("log", client.group(1), 0, 0, 0, 0, line.strip(), null, 0));
    }

    private static Set<String> errorsIn(String text) {
        Set<String> names = new TreeSet<>();
        Set<String> words = Set.copyOf(Pattern.compile("\\W+").splitAsStream(text).toList());
        for (Errors error : Errors.values()) {
            boolean isMentioned = words.contains(error.name()) || text.contains(error.message());
            if (error != Errors.NONE && isMentioned) {
                names.add(error.name());
            }
        }
        EXCEPTION.matcher(text).results().forEach(match -> names.add(match.group()));
        return names;
    }
}
