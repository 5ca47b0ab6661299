package org.hito.council.rule;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The candidates or options among which a body chooses, fixed at submission.
 *
 * @param options identified by their position, from 1
 * @param places how many are chosen, and how many a ballot may mark
 * @param chairFrom the winner's first day as chair of the body, or null if this is not an election of the chair
 */
public record Choice(
        List<Option> options,
        int places,
        WinningRule by,
        TieBreak tie,
        @Nullable LocalDate chairFrom) {

    public static final int MOST_OPTIONS = 30;

    /**
     * @param seat that a candidate for chair held when proposed, or null
     * @param person the candidate for chair, or null
     */
    public record Option(
            String name,
            @Nullable String note,
            @Nullable UUID seat,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            UUID person) {}

    public Choice {
        options = List.copyOf(options);
        if (places < 1 || places >= options.size() || options.size() > MOST_OPTIONS) {
            throw new IllegalArgumentException("Cannot choose " + places + " among " + options.size());
        }
    }

    public Option option(int number) {
        return options.get(number - 1);
    }

    public boolean has(int number) {
        return number >= 1 && number <= options.size();
    }

    public List<String> names(Collection<Integer> numbers) {
        return numbers.stream().map(it -> option(it).name()).toList();
    }

    /** Returns the options' names in one line. */
    public String named(Collection<Integer> numbers) {
        return names(numbers).stream().collect(Collectors.joining("; "));
    }
}
