package org.hito.council.round.matter;

import java.util.List;
import java.util.stream.Stream;
import org.hito.council.item.FrozenText;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.MatterHandlers;
import org.springframework.stereotype.Component;

/** Says in a few lines, in the current language, what a matter asks for and for how much. Callers check access. */
@Component
public class ItemSummaries {

    private static final int MAX_LINES_WITH_AMOUNTS = 5;

    private final ItemTitles titles;
    private final MatterHandlers matters;

    ItemSummaries(ItemTitles titles, MatterHandlers matters) {
        this.titles = titles;
        this.matters = matters;
    }

    public List<String> of(Item item) {
        List<String> own = matters.of(item).summary(item);
        if (!own.isEmpty() || item.aboutRequest()) {
            return own.isEmpty() ? FrozenText.firstList(item.text()) : own;
        }
        return titles.sayAll(item.kind() == ItemKind.CONDITION ? FrozenText.lines(item.text()) : keyLines(item.text()));
    }

    /** The first line, and those that name an amount. */
    private static List<String> keyLines(String text) {
        List<String> lines = FrozenText.lines(text);
        return Stream.concat(
                        lines.stream().limit(1),
                        lines.stream()
                                .skip(1)
                                .filter(it -> !FrozenText.amounts(it).isEmpty())
                                .limit(MAX_LINES_WITH_AMOUNTS))
                .map(it -> it.replace(FrozenText.BULLET, ""))
                .toList();
    }
}
