package org.hito.creation.dossier.layout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import org.hito.creation.dossier.DossierView;
import org.hito.creation.dossier.layout.DossierLayout.Chapter;
import org.hito.creation.dossier.layout.DossierLayout.Entry;
import org.hito.creation.heading.ChapterHeadings;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/** Puts the steps of a dossier in reading order, and gives them nouns as headings. */
@Component
public class DossierLayouts {

    private static final String SUMMARY = "submit-milestone";
    private static final String OTHER_STEPS = "*";

    /** Each phase starts with what the council decides on. The research that supports it follows. */
    private static final List<String> ORDER = List.of(
            "register-initiative",
            "formulate-hypothesis",
            "assess-environment",
            "identify-actors",
            "convene-actors",
            "record-commitments",
            "benchmark-experiences",
            "define-vision",
            "write-narrative",
            "map-cluster",
            "describe-background",
            "characterise-cluster",
            "identify-markets",
            "identify-critical-activities",
            "validate-activity",
            "plan-actions",
            "secure-resources",
            "design-organisation",
            "define-governance",
            "align-interests",
            "assess-institutions",
            "record-launch",
            "prioritise-activities",
            "schedule-activities",
            "promote-initiative",
            "plan-communication",
            "link-beneficiaries",
            OTHER_STEPS,
            "justify-gaps",
            "answer-remarks");

    private static final Set<String> ESSENTIAL = Set.of(SUMMARY, "define-vision");

    private final MessageSource messages;

    public DossierLayouts(MessageSource messages) {
        this.messages = messages;
    }

    public DossierLayout of(DossierView dossier, Locale locale) {
        List<Chapter> chapters =
                new ArrayList<>(IntStream.range(0, dossier.sections().size())
                        .mapToObj(index -> chapter(dossier, index, locale))
                        .sorted(Comparator.comparingInt(DossierLayouts::rank))
                        .toList());
        Chapter summary = chapters.stream()
                .filter(it -> it.section().form().equals(SUMMARY))
                .findFirst()
                .orElse(null);
        chapters.remove(summary);
        return new DossierLayout(summary, chapters, contents(dossier, summary, chapters, locale));
    }

    private static int rank(Chapter chapter) {
        String form = chapter.section().form();
        return ORDER.indexOf(ORDER.contains(form) ? form : OTHER_STEPS);
    }

    /** The members of a group fill in the same form, so their chapters are told apart by their names. */
    private Chapter chapter(DossierView dossier, int index, Locale locale) {
        DossierView.Section section = dossier.sections().get(index);
        ChapterHeadings headings = new ChapterHeadings(messages, locale, section.form());
        String title = headings.title(section.title());
        boolean shared = dossier.sections().stream()
                        .filter(it -> it.form().equals(section.form()))
                        .count()
                > 1;
        return new Chapter(
                dossier.anchor(index),
                shared && !section.author().isEmpty() ? title + " (" + section.author() + ")" : title,
                ESSENTIAL.contains(section.form()),
                section,
                ChapterBlocks.of(headings, title, section.values()));
    }

    private List<Entry> contents(
            DossierView dossier, @Nullable Chapter summary, List<Chapter> chapters, Locale locale) {
        List<Entry> entries = new ArrayList<>();
        if (summary != null) {
            entries.add(new Entry(summary.anchor(), summary.title()));
        }
        if (!dossier.checks().isEmpty()) {
            entries.add(entry("checks-title", "creation.dossier.checks", locale));
        }
        if (!dossier.waivers().isEmpty()) {
            entries.add(entry("waived-steps", "migration.waivers", locale));
        }
        chapters.forEach(it -> entries.add(new Entry(it.anchor(), it.title())));
        if (!dossier.remarks().isEmpty()) {
            entries.add(entry("remarks-title", "creation.dossier.remarks", locale));
        }
        dossier.opinions()
                .forEach(it -> entries.add(entry("opinions-" + it.request(), "creation.dossier.opinions", locale)));
        if (dossier.submitted() != null) {
            entries.add(entry("seal-title", "creation.dossier.seal", locale));
        }
        return entries;
    }

    private Entry entry(String anchor, String key, Locale locale) {
        return new Entry(anchor, messages.getMessage(key, null, locale));
    }
}
