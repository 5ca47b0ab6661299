package org.hito.creation.route;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.hito.testing.TestClock;
import org.springframework.util.StringUtils;

/** The seeded choices of one history, and its words. No row gets the same value twice, so each value shows who wrote it. */
final class Chance {

    private final SplittableRandom random;
    private final Map<Integer, Set<String>> used = new HashMap<>();
    private int rows;

    /** Ends the name of every organisation, because all initiatives share one register. */
    final String surname;

    Chance(long seed) {
        random = new SplittableRandom(seed);
        surname = word();
    }

    boolean percent(int probability) {
        return random.nextInt(100) < probability;
    }

    int between(int least, int most) {
        return random.nextInt(least, most + 1);
    }

    <T> T among(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }

    Row newRow() {
        return new Row(++rows);
    }

    /** A value that the row has not had in any list. If a choice has none left, the present one. */
    String value(Row row, Column column, String author) {
        Set<String> taken = used.computeIfAbsent(row.id, id -> new HashSet<>());
        String present = row.get(column.key());
        return Stream.generate(() -> any(column, author))
                .limit(20)
                .filter(it -> !it.equals(present) && taken.add(it))
                .findFirst()
                .orElseGet(() -> present.isEmpty() && column.required() ? any(column, author) : present);
    }

    private String any(Column column, String author) {
        return switch (column.type()) {
            case TEXT -> "%s %s de %s".formatted(column.options().get(0), word(), author);
            case ORGANISATION -> word() + " " + surname;
            case CHOICE -> percent(50) ? column.options().get(0) : among(column.options());
            case NUMBER -> String.valueOf(between(1, 999));
            case PAST_DAY -> day(-30, -1);
            case NEAR_DAY -> day(1, 12);
            case FAR_DAY -> day(13, 30);
        };
    }

    private String day(int first, int last) {
        return TestClock.today().plusDays(between(first, last)).toString();
    }

    private String word() {
        StringBuilder word = new StringBuilder();
        for (int i = 0; i < 5; i++) {
            word.append("bcdfglmnprstvz".charAt(random.nextInt(14))).append("aeiou".charAt(random.nextInt(5)));
        }
        return StringUtils.capitalize(word.toString());
    }
}
