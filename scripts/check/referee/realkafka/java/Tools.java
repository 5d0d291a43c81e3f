import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.apache.kafka.common.utils.Exit;

/**
 * Runs Kafka's command-line tools one after the other, in one JVM, until standard input ends.
 *
 * <p>A request is a line with a main class, its standard input and its arguments. The response is
 * a line with its exit status, standard output and standard error. Fields are in Base64, except the
 * status, and are separated by spaces.
 */
public final class Tools {
    private static final ByteArrayOutputStream OUT = new ByteArrayOutputStream();
    private static final ByteArrayOutputStream ERR = new ByteArrayOutputStream();
    private static final List<Runnable> SHUTDOWN_HOOKS = new ArrayList<>();

    /** Null until the tool has ended. */
    private static String response;

    /** Unwinds a tool that has called Exit.exit. */
    private static final class Exited extends Error {
        private static final long serialVersionUID = 1;
    }

    private Tools() {}

    public static void main(String[] args) throws IOException, ReflectiveOperationException {
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        PrintStream responses = System.out;
        // Once, since log4j and Scala keep the first streams that they see.
        System.setOut(new PrintStream(OUT, true, UTF_8));
        System.setErr(new PrintStream(ERR, true, UTF_8));
        Exit.setShutdownHookAdder((name, hook) -> SHUTDOWN_HOOKS.add(hook));
        Exit.setExitProcedure((code, message) -> {
            end(code);
            throw new Exited();
        });
        for (String line; (line = requests.readLine()) != null; ) {
            run(Arrays.stream(line.split(" ", -1))
                .map(field -> new String(Base64.getDecoder().decode(field), UTF_8))
                .toArray(String[]::new));
            responses.println(response);
        }
        Runtime.getRuntime().halt(0);
    }

    private static void run(String[] request) throws ReflectiveOperationException {
        OUT.reset();
        ERR.reset();
        response = null;
        System.setIn(new ByteArrayInputStream(request[1].getBytes(UTF_8)));
        Object arguments = Arrays.copyOfRange(request, 2, request.length);
        try {
            Class.forName(request[0]).getMethod("main", String[].class).invoke(null, arguments);
        } catch (InvocationTargetException e) {
            e.getCause().printStackTrace();
            end(1);
        }
        end(0);
    }

    /** Does what the JVM would do at an exit. Nothing that the tool prints later counts. */
    private static void end(int status) {
        if (response == null) {
            SHUTDOWN_HOOKS.forEach(Runnable::run);
            SHUTDOWN_HOOKS.clear();
            Base64.Encoder base64 = Base64.getEncoder();
            response = status + " " + base64.encodeToString(OUT.toByteArray()) + " "
                + base64.encodeToString(ERR.toByteArray());
        }
    }
}
