package org.hito.briefing.brief;

import java.util.List;
import java.util.Optional;
import org.hito.briefing.brief.SubmissionReader.Previous;
import org.hito.council.comparison.LabelledValues;
import org.hito.council.item.FrozenText;
import org.hito.council.item.Item;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.MatterHandlers;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.matter.EarlierSubmissions;
import org.hito.creation.revision.RevisionComparison;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Compares a matter that has no {@link SubmissionReader} with its previous submission: a request or revision by its answers, and any other by
 * its text and documents.
 */
@Component
class MatterComparison {

    private final EarlierSubmissions earlierSubmissions;
    private final RoundAccess access;
    private final MatterHandlers matters;
    private final ItemTitles titles;
    private final BriefTexts texts;
    private final RevisionComparison revisions;

    MatterComparison(
            EarlierSubmissions earlierSubmissions,
            RoundAccess access,
            MatterHandlers matters,
            ItemTitles titles,
            BriefTexts texts,
            RevisionComparison revisions) {
        this.earlierSubmissions = earlierSubmissions;
        this.access = access;
        this.matters = matters;
        this.titles = titles;
        this.texts = texts;
        this.revisions = revisions;
    }

    /** Null for a first submission, and if the user may not read the previous one. */
    @Nullable
    Previous previous(Item item) {
        return earlierSubmissions
                .lastDecided(item)
                .filter(access::sees)
                .map(Round::item)
                .filter(it -> access.mayReadDocuments(it.id()))
                .map(it -> Previous.of(it.id(), values(it, item), values(item, item), List.of()))
                .orElse(null);
    }

    private LabelledValues values(Item item, Item latest) {
        Optional<LabelledValues> revision = revisions.proposed(item, latest);
        if (revision.isPresent()) {
            return revision.get();
        }
        LabelledValues values = new LabelledValues();
        if (item.aboutRequest()) {
            matters.of(item).answers(item).forEach(it -> values.addAnswers(it.title(), it.values()));
        } else {
            values.add(texts.get("council.round.asked"), titles.sayAll(FrozenText.lines(item.text())));
            values.add(texts.get("council.choice.title"), item.options());
            values.add(
                    texts.get("pack.documents"),
                    item.papers().stream()
                            .map(it -> "%s (%.8s)".formatted(titles.say(it.name()), it.sha256()))
                            .toList());
        }
        return values;
    }
}
