package org.hito.council.round.process;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.hito.council.round.BallotContent;
import org.jspecify.annotations.Nullable;

/**
 * The ballot form for an election or choice: {@code option} if one is chosen, {@code chosen} if several are.
 *
 * @param places how many options may be marked; display only
 */
public record ChooseAmongForm(
        @Nullable Integer places,
        @Nullable String option,
        @Nullable List<String> chosen) {

    /** The option value of a blank vote. */
    public static final String BLANK = "0";

    public BallotContent said() {
        return BallotContent.choosing(marked().stream()
                .filter(it -> !it.equals(BLANK))
                .map(Integer::valueOf)
                .toList());
    }

    List<String> marked() {
        return Stream.concat(
                        Stream.ofNullable(option), Stream.ofNullable(chosen).flatMap(List::stream))
                .filter(Objects::nonNull)
                .toList();
    }
}
