package org.hito.modelling.comparison;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.form.FormOption;
import org.hito.modelling.release.ActivationWarnings;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.modelling.release.ReleaseStatus;
import org.hito.platform.i18n.SearchableMessageSource;
import org.hito.workflow.assignment.Assignees;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.region.RegionModels;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.util.ConcurrentLruCache;

/**
 * Lists the differences between two model releases (versions of the chamber's processes and forms), with warnings about
 * them, in the user's language. The caller checks access.
 */
@Component("releaseComparison")
public class ReleaseComparison implements ActivationWarnings {

    private static final int CACHED_TRANSLATIONS = 16;

    private final ModelReleases releases;
    private final SearchableMessageSource messages;
    private final Assignees assignees;

    /** Finding a release's English texts parses all its models. */
    private final ConcurrentLruCache<ModelRelease, Map<String, String>> english =
            new ConcurrentLruCache<>(CACHED_TRANSLATIONS, this::readEnglish);

    ReleaseComparison(ModelReleases releases, SearchableMessageSource messages, Assignees assignees) {
        this.releases = releases;
        this.messages = messages;
        this.assignees = assignees;
    }

    /** A pending release is compared with the active one, which it would replace. Null means the standard files. */
    public @Nullable ModelRelease comparedWith(ModelRelease release) {
        return release.isPending() ? releases.active() : base(release);
    }

    public List<FileChanges> changes(ModelRelease release) {
        return files(release).changesSince(files(comparedWith(release)));
    }

    /** The changes as they were submitted, whichever release is active now. */
    public List<FileChanges> changesSinceBase(ModelRelease release) {
        return files(release).changesSince(files(base(release)));
    }

    /** The same changes, grouped as a person made them. */
    public List<FileChanges> summary(ModelRelease release) {
        return summary(comparedWith(release), release);
    }

    /** Whether activating a pending release would change nothing. */
    public boolean isUnchanged(ModelRelease release) {
        return release.isPending() && release.hash().equals(releases.active().hash());
    }

    /** What going back to a release would undo: the changes that lead from it to the active one. */
    private List<FileChanges> undoneBy(ModelRelease release) {
        return release.status() == ReleaseStatus.SUPERSEDED ? summary(release, releases.active()) : List.of();
    }

    /** What to know before a release is submitted, or before going back to it. */
    public List<ReleaseWarning> warnings(ModelRelease release) {
        if (!release.isPending()) {
            ComparisonTexts comparisonTexts = files(release).wording();
            return undoneBy(release).stream()
                    .flatMap(file -> file.changes().stream()
                            .map(it -> new ReleaseWarning(file.file(), it.element(), loss(file, it, comparisonTexts))))
                    .toList();
        }
        ReleaseFileSet after = files(release);
        if (isUnchanged(release)) {
            return List.of(new ReleaseWarning("", "", after.wording().text("unchanged")));
        }
        ModelRelease active = releases.active();
        ReleaseFileSet before = files(active);
        return new OutdatedTexts(before, after, key -> english(active, key), key -> english(release, key))
                .warnings(after.changesSince(before));
    }

    /** Names the change that going back undoes, and the values that return. */
    private static String loss(FileChanges file, FileChanges.Change change, ComparisonTexts comparisonTexts) {
        boolean wholeFile = change.element().isEmpty() && change.status() != FileChanges.Status.CHANGED;
        String loss = comparisonTexts.text(
                (wholeFile ? "undone.file." : "undone.") + change.status(), change.title(), file.title());
        String earlier = change.details().stream()
                .filter(it -> it.before() != null)
                .map(it -> (it.label() + ": " + it.before()).replace("\n", "; "))
                .collect(Collectors.joining("; "));
        return earlier.isEmpty() ? loss : loss + " " + comparisonTexts.text("undone.earlier", earlier);
    }

    @Override
    public List<String> beforeActivating(ModelRelease release) {
        return warnings(release).stream().map(ReleaseWarning::message).toList();
    }

    private List<FileChanges> summary(@Nullable ModelRelease from, ModelRelease to) {
        ReleaseFileSet before = files(from);
        ReleaseFileSet after = files(to);
        return new ChangeSummary(before, after, after.changesSince(before)).files();
    }

    ReleaseFileSet files(@Nullable ModelRelease release) {
        Locale language = LocaleContextHolder.getLocale();
        return new ReleaseFileSet(
                release == null ? ShippedModels.files() : releases.allFiles(release.id()),
                new ComparisonTexts(
                        messages,
                        language,
                        key -> language.getLanguage().equals("en") ? english(release, key) : null,
                        this::groupName));
    }

    /** Returns the key itself if no group has it. */
    private String groupName(String key) {
        return assignees.groups().stream()
                .filter(it -> it.value().equals(key))
                .map(FormOption::label)
                .findFirst()
                .orElse(key);
    }

    private @Nullable ModelRelease base(ModelRelease release) {
        UUID base = release.base();
        return base == null ? null : releases.get(base);
    }

    private @Nullable String english(@Nullable ModelRelease release, String key) {
        String own = release == null ? null : english.get(release).get(key);
        return own == null ? messages.shipped(key, Locale.ENGLISH) : own;
    }

    private Map<String, String> readEnglish(ModelRelease release) {
        RegionModels models = new RegionModels(ShippedModels.files(), releases.ownFiles(release.id()));
        try {
            return models.english();
        } catch (RuntimeException brokenDraft) {
            // The model check reports the broken file.
            return Map.of();
        }
    }
}
