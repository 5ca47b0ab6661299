package org.hito.initiative.page;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;

/**
 * A page in a section of an initiative, declared as a bean by the module that owns it. The condition only hides the link;
 * the page must still check access itself.
 *
 * @param order position within the section; smaller comes first
 * @param label message key
 * @param included the suffixes of other pages on which this link is highlighted
 * @param sources see {@link #filledFrom}
 */
public record SectionPage(
        InitiativeSection section,
        int order,
        String label,
        Function<Initiative, String> url,
        Predicate<Reader> condition,
        List<String> included,
        Listing listing,
        List<String> sources) {

    /** When the menu lists a page. */
    public enum Listing {
        ALWAYS,
        IN_ITS_SECTION,
        WITH_RECORDS,
        WITH_RECORDS_OR_OPERATING
    }

    /** The current user's relation to an initiative. */
    public record Reader(Initiative initiative, InitiativeAccess.Sight sight, boolean recused) {

        /** True for the team and for auditors. */
        public boolean seesWork() {
            return sight == InitiativeAccess.Sight.TEAM || sight == InitiativeAccess.Sight.AUDIT;
        }

        public boolean seesDecisions() {
            return sight != InitiativeAccess.Sight.ADVISER;
        }

        public boolean seesDossier() {
            return !recused;
        }
    }

    /** @param suffix what follows {@code /initiatives/<id>} in the page's path */
    public static SectionPage of(InitiativeSection section, int order, String label, String suffix) {
        return of(section, order, label, initiative -> "/initiatives/" + initiative.id() + suffix);
    }

    public static SectionPage of(InitiativeSection section, int order, String label, Function<Initiative, String> url) {
        return new SectionPage(section, order, label, url, reader -> true, List.of(), Listing.ALWAYS, List.of());
    }

    public SectionPage when(Predicate<Reader> required) {
        return new SectionPage(section, order, label, url, condition.and(required), included, listing, sources);
    }

    public SectionPage including(String... suffixes) {
        return new SectionPage(section, order, label, url, condition, List.of(suffixes), listing, sources);
    }

    /** Few chambers use it, so it waits behind "More" until the record type that is listed on it has a record. */
    public SectionPage rarelyUsed() {
        return new SectionPage(section, order, label, url, condition, included, Listing.WITH_RECORDS, sources);
    }

    /** It belongs to the operating years, so until then it waits behind "More" like a rarely used page. */
    public SectionPage ofOperation() {
        return new SectionPage(
                section, order, label, url, condition, included, Listing.WITH_RECORDS_OR_OPERATING, sources);
    }

    /** @param suffixes of other pages whose records this one shows too, so that it is not empty if they have any */
    public SectionPage filledFrom(String... suffixes) {
        return new SectionPage(section, order, label, url, condition, included, listing, List.of(suffixes));
    }

    /** For a condition that runs a query, which the pages of other sections should not pay for. */
    public SectionPage onlyInItsSection() {
        return new SectionPage(section, order, label, url, condition, included, Listing.IN_ITS_SECTION, sources);
    }

    boolean needsRecords(Initiative initiative) {
        return listing == Listing.WITH_RECORDS
                || listing == Listing.WITH_RECORDS_OR_OPERATING && !initiative.hasOperated();
    }
}
