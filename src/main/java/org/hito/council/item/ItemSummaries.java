package org.hito.council.item;

import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Says in a few lines, in the current language, what a matter asks for and for how much. Callers check access. */
@Component
public class ItemSummaries {

    private static final int MAX_LINES_WITH_AMOUNTS = 5;

    private final List<ItemSummarySource> sources;
    private final ItemTitles titles;

    ItemSummaries(List<ItemSummarySource> sources, ItemTitles titles) {
        this.sources = sources;
        this.titles = titles;
    }

    public List<String> of(Item item) {
        return sources.stream()
                .map(it -> it.summary(item))
                .filter(it -> !it.isEmpty())
                .findFirst()
                .orElseGet(() -> item.aboutRequest()
                        ? FrozenText.firstList(item.text())
                        : titles.sayAll(
                                item.kind() == ItemKind.CONDITION
                                        ? FrozenText.lines(item.text())
                                        : keyLines(item.text())));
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
