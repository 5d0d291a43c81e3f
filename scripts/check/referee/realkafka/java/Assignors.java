import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.clients.consumer.internals.AbstractPartitionAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;

/** Answers each line of stdin with one line. scripts/check/referee/assignors describes both. */
public final class Assignors {
    private static Map<String, List<TopicPartition>> previous = Map.of();

    private Assignors() { }

    public static void main(String[] args) throws IOException {
        BufferedReader in =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split(" ");
            System.out.println(words[0].equals("bytes") ? encode(words) : assign(words));
        }
    }

    private static Subscription subscription(String[] member) {
        List<TopicPartition> owned = new ArrayList<>();
        int generation = member.length > 2 ? Integer.parseInt(member[2]) : -1;
        if (member.length > 2 && member[3].equals("*")) {
            owned.addAll(previous.get(member[0].split("/")[0]));
        } else if (member.length > 2) {
            member[3].chars().forEach(
                digit -> owned.add(new TopicPartition(member[1], Character.digit(digit, 16))));
        }
        return new Subscription(List.of(member[1]), null, owned, generation, Optional.empty());
    }

    private static String assign(String[] words) {
        AbstractPartitionAssignor assignor = switch (words[0]) {
            case "range" -> new RangeAssignor();
            case "roundrobin" -> new RoundRobinAssignor();
            case "cooperative-sticky" -> new CooperativeStickyAssignor();
            default -> throw new IllegalArgumentException(words[0]);
        };
        List<String> ids = new ArrayList<>();
        Map<String, Subscription> subscriptions = new HashMap<>();
        Map<String, Integer> counts = new HashMap<>(); // as in a leader: of subscribed topics only
        for (int i = 2; i < words.length; i++) {
            String[] member = words[i].split(":", -1);
            String[] names = member[0].split("/");
            Subscription s = subscription(member);
            s.setGroupInstanceId(names.length > 1 ? Optional.of(names[1]) : Optional.empty());
            ids.add(names[0]);
            subscriptions.put(names[0], s);
            counts.put(member[1], Character.digit(words[1].charAt(member[1].charAt(0) - 'w'), 16));
        }
        previous = assignor.assign(counts, subscriptions);
        return ids.stream()
            .map(id -> previous.get(id).stream().map(p -> Integer.toHexString(p.partition()))
                .sorted().collect(Collectors.joining()))
            .collect(Collectors.joining(","));
    }

    private static String encode(String[] words) {
        short version = Short.parseShort(words[1]);
        Subscription s = subscription(words[2].split(":", -1));
        ByteBuffer subscription = ConsumerProtocol.serializeSubscription(s, version);
        ByteBuffer assignment =
            ConsumerProtocol.serializeAssignment(new Assignment(s.ownedPartitions()), version);
        Subscription read = ConsumerProtocol.deserializeSubscription(subscription.duplicate());
        if (!read.topics().equals(s.topics())
            || version >= 1 && !read.ownedPartitions().equals(s.ownedPartitions())
            || version >= 2 && !read.generationId().equals(s.generationId())
            || !ConsumerProtocol.deserializeAssignment(assignment.duplicate()).partitions()
                .equals(s.ownedPartitions())) {
            throw new IllegalStateException("the bytes of " + words[2] + " read as " + read);
        }
        HexFormat hex = HexFormat.of();
        return hex.formatHex(Utils.toArray(subscription)) + " "
            + hex.formatHex(Utils.toArray(assignment));
    }
}
