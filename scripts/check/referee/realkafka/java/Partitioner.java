import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;

/**
 * Prints the partition that the Java producer chooses for each line of stdin, which holds a number
 * of partitions, a space, and a key in hex.
 */
public final class Partitioner {
    private Partitioner() { }

    public static void main(String[] args) throws IOException {
        BufferedReader in =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] fields = line.split(" ", -1);
            byte[] key = HexFormat.of().parseHex(fields[1]);
            System.out.println(BuiltInPartitioner.partitionForKey(key, Integer.parseInt(fields[0])));
        }
    }
}
