package org.hito.firms.directory;

import java.util.List;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.firms.FirmAuditEvents;
import org.springframework.stereotype.Component;

/**
 * Declares the record type (entity metadata) for firms' entries in the business directory. Firms read them only through
 * {@link FirmAccountDirectory}.
 */
@Component
class ListingRecords implements RecordDeclaration {

    private static final String PAGE = "/initiatives/{it.initiative}/directory";

    static final RecordType<Listing> TYPE = RecordType.simple("listing", "business_listing", Listing::initiative)
            .readableBy(ReadRule.TEAM)
            .listedOn("/initiatives/{id}/directory")
            .address("/listings/{id}")
            .titledByNameOf("organisation", "organisation")
            .searchable(Searchable.of("listing", ListingTable.WITH_FIRM + " AND " + ListingTable.LISTED, "o.name", PAGE)
                    .matching("it.offers || ' ' || coalesce(it.seeks, '')")
                    .noting("concat_ws(' · ', it.offers, it.seeks)"))
            .liveTable(LiveTable.of("listings", "business_listing it", PAGE)
                    .where(ListingTable.LISTED)
                    .initiative("it.initiative")
                    .organisation("it.organisation")
                    .text("offers", "it.offers")
                    .text("seeks", "it.seeks")
                    .text("website", "it.website")
                    .date("agreedOn", "it.agreed_on"))
            .events(FirmAuditEvents.LISTING_PUBLISHED, FirmAuditEvents.LISTING_WITHDRAWN)
            .identifiedBy("listing", Listing::id)
            .auditedOrganisation("organisation", "organisation", Listing::organisation)
            .audited("listingOffers", "offers", Listing::offers)
            .audited("listingSeeks", "seeks", Listing::seeks)
            .audited("listingWebsite", "website", Listing::website)
            .audited("listingAgreement", "agreement", Listing::agreement)
            .audited("listingAgreedOn", "agreed_on", Listing::agreedOn)
            .audited("listingWithdrawn", "withdrawn", Listing::withdrawn)
            .audited("listingChangedAt", "at", Listing::at)
            .recordedBy("person")
            .logged("firm", Listing::firm);

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(TYPE);
    }
}
