package org.hito.firms.directory;

import java.util.UUID;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.RecordAccess;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Searches and loads the business directory (what firms offer and seek) for the initiative's team and auditors. */
@Component
@LocksInitiative("SELECT initiative FROM business_listing WHERE id = :id")
public class Listings implements SubjectLoader<Listing> {

    static final String NOT_FOUND = "problem.listing-not-found";

    private final ListingTable table;
    private final RecordAccess access;

    Listings(ListingTable table, RecordAccess access) {
        this.table = table;
        this.access = access;
    }

    public PageOf<Listing> search(UUID initiative, String terms, @Nullable String after, int limit) {
        access.requireRead(ListingRecords.TYPE, initiative);
        return table.search(initiative, terms, after, limit);
    }

    @Override
    public Listing find(Target target) {
        return table.listed(target.id(NOT_FOUND))
                .filter(it -> access.mayRead(ListingRecords.TYPE, it.initiative()))
                .orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    @Override
    public String page(Listing listing) {
        return "/initiatives/" + listing.initiative() + "/directory";
    }

    @Override
    public String title(Listing listing) {
        return listing.firm();
    }
}
