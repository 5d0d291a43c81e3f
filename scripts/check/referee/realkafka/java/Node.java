import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import kafka.Kafka;
import kafka.tools.StorageTool;

/**
 * Formats a KRaft node's directory if it is new, and runs the node until standard input ends, so
 * that it never outlives the process that started it.
 *
 * <p>Arguments: the properties file, then options for StorageTool's format command.
 */
public final class Node {
    private Node() {}

    public static void main(String[] args) {
        Thread watchdog = new Thread(Node::haltAtEndOfInput);
        watchdog.setDaemon(true);
        watchdog.start();

        String[] format = {"format", "--ignore-formatted", "--config", args[0]};
        String[] all = Arrays.copyOf(format, format.length + args.length - 1);
        System.arraycopy(args, 1, all, format.length, args.length - 1);
        int status = StorageTool.execute(all, System.out);
        if (status != 0) {
            System.exit(status);
        }
        Kafka.main(new String[] {args[0]});
    }

    private static void haltAtEndOfInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            System.err.println("standard input failed: " + e);
        }
        Runtime.getRuntime().halt(1);
    }
}
