package org.hito.firms.network;

import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import org.hito.audit.Amendable;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.Baseline;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.PageFiles;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.firms.FirmAuditEvents;
import org.hito.initiative.TeamAccess;
import org.hito.register.Registers;
import org.hito.register.RowCorrections;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Declares the record type (entity metadata) for networks of cooperating firms, with their members, rules, meetings and
 * joint activities.
 */
@Component
class FirmNetworkRecords implements RecordDeclaration {

    private static final String FILES = """
            SELECT n.id, n.initiative, e.evidence AS files FROM business_network n JOIN business_network_event e ON e.network = n.id
            """;

    private final FirmNetworks networks;
    private final NetworkComparisons networkComparisons;

    FirmNetworkRecords(FirmNetworks networks, NetworkComparisons networkComparisons) {
        this.networks = networks;
        this.networkComparisons = networkComparisons;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("network", "business_network")
                .notCompared(
                        "who took part in a network event that an earlier version recorded",
                        "Those entries name the firms only by the names of that day.")
                .liveTable(LiveTable.of(
                                "network-activities",
                                "business_network_event it JOIN business_network n ON n.id = it.network",
                                "/networks/{n.id}")
                        .files("it.evidence")
                        .initiative("n.initiative")
                        .reference("network", "n.id", "n.name")
                        .code("kind", "it.kind", "NetworkEventKind")
                        .text("text", "it.words")
                        .date("date", "it.day"))
                .searchable(Searchable.of("network", "business_network it", "it.name", "/networks/{it.id}"))
                .parts(
                        "business_network_member",
                        "business_network_rules",
                        "business_network_event",
                        "business_network_presence")
                .readableBy(READERS)
                .events(
                        FirmAuditEvents.NETWORK_ACTED,
                        SharedAuditEvents.NETWORK_CARRIED_OVER,
                        FirmAuditEvents.NETWORK_FOUNDED,
                        FirmAuditEvents.NETWORK_JOINED,
                        FirmAuditEvents.NETWORK_LEFT,
                        FirmAuditEvents.NETWORK_MET,
                        FirmAuditEvents.NETWORK_RULES_CHANGED)
                .amendable("network", FirmAuditEvents.NETWORK_CORRECTED, FirmAuditEvents.NETWORK_ANNULLED)
                .amendable(new Amendable(
                        "network-event",
                        "business_network_event",
                        FirmAuditEvents.NETWORK_EVENT_CORRECTED,
                        FirmAuditEvents.NETWORK_EVENT_ANNULLED))
                .ownedBy("initiative")
                .referencesOrganisation(
                        "business_network_member.organisation", "business_network_presence.organisation")
                .page("/networks/{id}")
                .listedOn("/initiatives/{id}/networks")
                .titledBy("name")
                .linkedBy("network", 130, networks::get)
                .files(PageFiles.of("/networks/{id}", FILES))
                .evidence(FILES)
                .comparedBy(networkComparisons::comparisons)
                .with(new Baseline(NetworkComparisons.KIND, networkComparisons::baseline))
                .shownOn(PageContent.initiative("/initiatives/{id}/networks", NetworkComparisons.KIND)));
    }

    @Bean
    static RowCorrections networkRegister(Registers registers, TeamAccess team) {
        return registers
                .corrections("network")
                .titledBy("it.name")
                .shownOn("/networks/{it.id}")
                .listedOn("/initiatives/{it.initiative}/networks")
                .writableBy(row -> team.permission(row.initiative()))
                .form("found-network", "name", "purpose")
                .parts("business_network_member", "business_network_rules");
    }

    @Bean
    static RowCorrections networkEventRegister(
            Registers registers, TeamAccess team, NetworkEventCorrections corrections) {
        return registers
                .corrections("network-event")
                .ownedBy("(SELECT initiative FROM business_network WHERE id = it.network)")
                .titledBy("it.words")
                .shownOn("/networks/{it.network}")
                .writableBy(row -> team.permission(row.initiative()))
                .lockedBy(corrections::lock)
                .form("record-network-event", "kind", "day", "words", "amount", "evidence")
                .checkedBy(corrections::errors)
                .beforeAnnul(corrections::undoRules)
                .clearing("business_network_rules")
                .parts("business_network_presence");
    }
}
