package org.hito.admin.backup;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.hito.audit.AuditLogAlarm;
import org.hito.audit.AuditLogVerifier.Verdict;
import org.hito.audit.Difference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The problems found in restored data, one sentence each. The sentences name locations and never values, because
 * administrators read them too.
 */
final class RestoredDataProblems {

    private static final Logger LOG = LoggerFactory.getLogger(RestoredDataProblems.class);
    private static final int LISTED = 20;

    private final List<String> problems;

    /** @param ofFiles what loading the backup has found */
    RestoredDataProblems(List<String> ofFiles) {
        this.problems = new ArrayList<>(ofFiles);
    }

    /** @param broken the histories that do not match their hashes or checkpoints */
    void auditLog(List<Verdict> broken) {
        for (Verdict verdict : broken) {
            var first = verdict.problems().get(0);
            problems.add(
                    verdict.stream().equals(AuditLogAlarm.CHECKPOINTS)
                            ? "Checkpoints are missing or were changed (%s), so they do not prove the audit log."
                                    .formatted(first.flaw())
                            : "The audit log %s is not intact at entry %d (%s)."
                                    .formatted(verdict.stream(), first.seq(), first.flaw()));
        }
    }

    /**
     * Compares ballots, amounts, evidence files and all other records with the audit log.
     *
     * @param expected differences that the way of restoring has caused
     */
    void records(DataSource database, Path data, ConfigurableEnvironment environment, Predicate<Difference> expected) {
        try {
            // data of the first releases have records without entries, which the first start after an upgrade adds
            boolean started = Boolean.TRUE.equals(new JdbcTemplate(database)
                    .queryForObject(
                            "SELECT EXISTS (SELECT FROM audit_entry WHERE stream = 'system' AND event = 'audit.earlier-facts-told')",
                            Boolean.class));
            RecordComparison.differences(database, data, environment).stream()
                    .filter(it -> started || it.seq() > 0)
                    .filter(expected.negate())
                    .map(RestoredDataProblems::sentence)
                    .forEach(problems::add);
        } catch (RuntimeException e) {
            // a restore after a disaster must deliver the data even if this comparison fails
            LOG.error("The restored records could not be compared with the audit log", e);
            problems.add("The records could not be compared with the audit log (%s); the log of this run says why."
                    .formatted(NestedExceptionUtils.getMostSpecificCause(e)
                            .getClass()
                            .getSimpleName()));
        }
    }

    private static String sentence(Difference it) {
        return "A record of type '%s' differs from the audit log in '%s' (%s%s)%s."
                .formatted(
                        it.kind(),
                        it.field(),
                        it.stream(),
                        it.seq() == 0 ? ", no entry" : ", entry " + it.seq(),
                        it.path() == null ? "" : ", see " + it.path());
    }

    boolean passed() {
        return problems.isEmpty();
    }

    /** The first problems, each on a new line. */
    String list() {
        String first = problems.stream().limit(LISTED).map(it -> "\n- " + it).collect(Collectors.joining());
        return problems.size() > LISTED ? first + "\n- and %d more".formatted(problems.size() - LISTED) : first;
    }
}
