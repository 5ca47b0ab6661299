package org.hito.project.register;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.text.similarity.LevenshteinDistance;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;
import org.springframework.data.relational.core.mapping.Table;

/**
 * Something that a project must produce by a date.
 *
 * @param progress per cent
 * @param deviation any deviation from the plan, and the corrective action
 */
@Table("project_deliverable")
public record Deliverable(
        String deliverable,
        String owner,
        LocalDate startsOn,
        LocalDate dueOn,
        Status status,
        int progress,
        @Nullable String deviation) {

    private static final Pattern FILLER =
            Pattern.compile("\\w|de|del|el|la|los|las|en|un|una|con|para|por|of|the|for|and|in|to");

    public enum Status {
        DONE,
        IN_PROGRESS,
        DROPPED
    }

    public static Deliverable planned(String deliverable, String owner, LocalDate startsOn, LocalDate dueOn) {
        return new Deliverable(deliverable, owner, startsOn, dueOn, Status.IN_PROGRESS, 0, null);
    }

    /**
     * Returns a new plan with the progress that was reported under the old one. A deliverable is recognised by its name, by its
     * former name, or else by its owner and both dates. A name that has nothing of the old one is another deliverable, typed over it.
     *
     * @param formerNames by the names in the new plan, as far as they are known
     */
    static List<Deliverable> replanned(
            List<Deliverable> before, List<Deliverable> plan, Map<String, String> formerNames) {
        List<Deliverable> result = new ArrayList<>(plan);
        List<Deliverable> unmatched = new ArrayList<>(before);
        List<Integer> rows =
                new ArrayList<>(IntStream.range(0, plan.size()).boxed().toList());
        for (BiPredicate<Deliverable, Deliverable> same : List.<BiPredicate<Deliverable, Deliverable>>of(
                (a, b) -> a.hasNameOf(b) && a.hasScheduleOf(b),
                Deliverable::hasNameOf,
                (a, b) -> a.deliverable.equals(formerNames.get(b.deliverable)) && a.hasNameLike(b),
                (a, b) -> a.hasScheduleOf(b) && a.hasNameLike(b))) {
            for (Integer row : List.copyOf(rows)) {
                Deliverable planned = plan.get(row);
                unmatched.stream()
                        .filter(it -> same.test(it, planned))
                        .findFirst()
                        .ifPresent(old -> {
                            result.set(
                                    row, planned.withProgress(new Progress(old.status, old.progress, old.deviation)));
                            unmatched.remove(old);
                            rows.remove(row);
                        });
            }
        }
        return List.copyOf(result);
    }

    private boolean hasNameOf(Deliverable other) {
        return deliverable.strip().equalsIgnoreCase(other.deliverable.strip());
    }

    /** Whether the names share a word, allowing for a typing error or a plural. */
    private boolean hasNameLike(Deliverable other) {
        return words().anyMatch(word -> other.words()
                .anyMatch(it -> it.equals(word)
                        || (it.length() > 4
                                && LevenshteinDistance.getDefaultInstance().apply(word, it) == 1)));
    }

    private Stream<String> words() {
        return Stream.of(NameNormaliser.of(deliverable).split(" "))
                .filter(it -> !FILLER.matcher(it).matches());
    }

    private boolean hasScheduleOf(Deliverable other) {
        return owner.equals(other.owner) && startsOn.equals(other.startsOn) && dueOn.equals(other.dueOn);
    }

    public boolean open() {
        return status == Status.IN_PROGRESS;
    }

    Deliverable withProgress(Progress told) {
        return new Deliverable(
                deliverable,
                owner,
                startsOn,
                dueOn,
                told.status(),
                told.status() == Status.DONE ? 100 : told.progress(),
                told.deviation());
    }

    /** The progress reported for a deliverable at the end of a cycle. */
    public record Progress(
            Status status, int progress, @Nullable String deviation) {}
}
