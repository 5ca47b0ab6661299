package org.hito.operation.year.process;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.operation.plan.StrategicAxis;
import org.hito.operation.plan.YearAction;
import org.jspecify.annotations.Nullable;

/** The form for an annual plan: its goal and actions. */
record PlanYearForm(String goal, List<Row> actions) {

    record Row(
            StrategicAxis axis,
            String name,
            String deliverable,
            String owner,
            LocalDate start,
            LocalDate end,
            @Nullable Boolean waits,
            @Nullable String waitsFor,
            @Nullable BigDecimal money,
            @Nullable String indicator,
            @Nullable BigDecimal baseline) {

        YearAction action() {
            return YearAction.planned(
                            axis, name, deliverable, owner, start, end, Boolean.TRUE.equals(waits), money, indicator)
                    .startingFrom(baseline);
        }
    }

    /** The actions, with the row numbers of their predecessors resolved. */
    List<YearAction> planned() {
        List<YearAction> plan = actions.stream().map(Row::action).toList();
        return IntStream.range(0, plan.size())
                .mapToObj(it -> plan.get(it)
                        .waitingFor(places(actions.get(it).waitsFor()).stream()
                                .filter(place -> place != it && place < plan.size())
                                .map(place -> plan.get(place).id())
                                .toList()))
                .toList();
    }

    /** Parses row numbers as users type them, {@code 1, 3}, into zero-based indexes. */
    static List<Integer> places(@Nullable String numbers) {
        return numbers == null || numbers.isBlank()
                ? List.of()
                : Stream.of(numbers.strip().split("\\s*[,;]\\s*"))
                        .map(it -> Integer.parseInt(it) - 1)
                        .distinct()
                        .toList();
    }
}
