package org.hito.annulment;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.problem.ProblemException;
import org.springframework.http.HttpStatus;

/** Thrown when a record cannot be corrected or annulled because other records depend on it. It lists those records. */
public class DependentRecords extends ProblemException {

    /** The most records that a response lists. */
    public static final int MAX_LISTED = 20;

    private static final int MAX_NAMED = 3;
    private static final String UNNAMED = "problem.record-has-dependents";

    /** @param path its page */
    public record Dependent(String type, UUID id, String title, String path) {}

    private final transient List<Dependent> records;

    /** @param messageKey its last argument is the titles of the first records */
    public DependentRecords(String messageKey, List<Dependent> records, Object... arguments) {
        super(
                messageKey,
                Stream.concat(Stream.of(arguments), Stream.of(titles(records))).toArray());
        this.records = records.stream().limit(MAX_LISTED).toList();
    }

    /** Says that there are such records, without looking them up. */
    public static DependentRecords unnamed() {
        return new DependentRecords(UNNAMED, List.of());
    }

    /** Whether the annulment page has records to list. */
    public boolean hasDetails() {
        return !records.isEmpty() || messageKey().equals(UNNAMED);
    }

    private static String titles(List<Dependent> records) {
        return records.stream().limit(MAX_NAMED).map(Dependent::title).collect(Collectors.joining("; "))
                + (records.size() > MAX_NAMED ? "; …" : "");
    }

    public List<Dependent> records() {
        return records;
    }

    @Override
    public String type() {
        return "dependent-records";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.CONFLICT;
    }

    @Override
    public Map<String, Object> members() {
        return Map.of("records", records);
    }
}
