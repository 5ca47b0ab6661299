package org.hito.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.IdentityHashMap;
import java.util.Map;
import org.springframework.context.ApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Returns a shared application to the state that it had after startup, before each test class. The database is created again from
 * a template, and the data folder from a snapshot. The fields, maps and collections of Hito's beans are restored by reflection, so
 * a new cache needs no registration.
 *
 * <p>Static fields, caches inside libraries and those in {@code ApplicationSnapshot.PURE_CACHES} are not reset. Use them only for
 * values that their key determines.
 */
public class ClassIsolation implements TestExecutionListener {

    /** The build prints these, with the slowest classes. */
    private static final Path STARTS = Path.of("target", "test-contexts.log");

    private static final Map<ApplicationContext, ApplicationSnapshot> SNAPSHOTS = new IdentityHashMap<>();

    @Override
    public void beforeTestClass(TestContext test) throws Exception {
        if (AnnotatedElementUtils.hasAnnotation(test.getTestClass(), OwnContext.class)) {
            logStart(test.getTestClass().getSimpleName());
            return;
        }
        ApplicationContext context = test.getApplicationContext();
        ApplicationSnapshot snapshot = SNAPSHOTS.get(context);
        if (snapshot == null) {
            logStart("shared");
            SNAPSHOTS.put(context, new ApplicationSnapshot(context));
        } else {
            snapshot.restore();
        }
    }

    /** Does the same between two tests of a class. */
    public static void restore(ApplicationContext context) throws SQLException, IOException, InterruptedException {
        SNAPSHOTS.get(context).restore();
    }

    private static void logStart(String context) throws IOException {
        Files.writeString(
                STARTS,
                System.getProperty("hito.test.build") + " " + context + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }
}
