package org.hito.council.rule;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/**
 * The candidates or options among which a body chooses, fixed at submission.
 *
 * @param options identified by their position, from 1
 * @param places how many are chosen, and how many a ballot may mark
 * @param chairFrom the winner's first day as chair of the body, or null if this is not an election of the chair
 * @param sum the pesos to share in a vote on priorities, where every option has a place; otherwise null, and not stored
 */
public record Choice(
        List<Option> options,
        int places,
        WinningRule by,
        TieBreak tie,
        @Nullable LocalDate chairFrom,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long sum) {

    public static final int MOST_OPTIONS = 30;

    /**
     * @param seat that a candidate for chair held when proposed, or null
     * @param person the candidate for chair, or null
     * @param project in a vote on priorities, or null
     * @param amount the whole pesos that the project lacked when the vote was proposed, or null
     */
    public record Option(
            String name,
            @Nullable String note,
            @Nullable UUID seat,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            UUID person,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            UUID project,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Long amount) {

        public static Option of(String name, @Nullable String note) {
            return new Option(name, note, null, null, null, null);
        }

        /** Its text on a ballot. */
        public String label(MessageSource texts, Locale locale) {
            return amount == null
                    ? name
                    : RuleMessage.of("council.priorities.option", name, amount).in(texts, locale);
        }
    }

    public Choice {
        options = List.copyOf(options);
        if (places < 1 || places > options.size() - (sum == null ? 1 : 0) || options.size() > MOST_OPTIONS) {
            throw new IllegalArgumentException("Cannot choose " + places + " among " + options.size());
        }
    }

    /** A vote on priorities, in which a ballot may mark any number of projects. */
    public static Choice priorities(List<Option> projects, long sum, TieBreak tie) {
        return new Choice(projects, projects.size(), WinningRule.MOST_VOTES, tie, null, sum);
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
