package org.hito.finance.contribution;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.RowIds;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.workflow.prefill.RecordSource;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets forms carry the pledges of phase I, as if a form called {@code pledges} had them in its list {@code cash}. They have
 * today's terms, so a pledge that was changed or withdrawn since does not come back as it was.
 */
@Component
public class PledgeAnswers implements RecordSource {

    private final PhaseOnePledges pledges;
    private final Organisations organisations;

    PledgeAnswers(PhaseOnePledges pledges, Organisations organisations) {
        this.pledges = pledges;
        this.organisations = organisations;
    }

    @Override
    public String name() {
        return "pledges";
    }

    @Override
    public ObjectNode answers(UUID initiative) {
        List<FormPledge> all = Stream.concat(
                        pledges.counting(initiative).stream(), pledges.replaced(initiative).stream())
                .toList();
        return JsonNodeFactory.instance.objectNode().set("cash", rows(all));
    }

    /** The rows of the pledges that no row of phase III replaces. */
    public ArrayNode notReplaced(UUID initiative) {
        return rows(pledges.counting(initiative));
    }

    private ArrayNode rows(List<FormPledge> listed) {
        List<PledgeTerms> all = listed.stream().map(PledgeAnswers::terms).toList();
        Map<UUID, String> names =
                organisations
                        .known(all.stream()
                                .map(PledgeTerms::organisation)
                                .distinct()
                                .toList())
                        .stream()
                        .collect(Collectors.toMap(Organisation::id, Organisation::name));
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        all.forEach(it -> rows.addObject()
                .put(RowIds.KEY, CarriedPledges.rowId(it))
                .put("contributor", names.get(it.organisation()))
                .put("amount", it.amount())
                .put("currency", it.currency())
                .put("until", Objects.toString(it.until() == null ? it.due() : it.until(), null))
                .put("purpose", it.purpose()));
        return rows;
    }

    /** A pledge with receipts passes to its row with its write-offs, so they must not be subtracted twice. */
    private static PledgeTerms terms(FormPledge pledge) {
        Contribution stored = pledge.stored();
        return stored != null && pledge.hasReceipts() ? PledgeTerms.of(stored) : pledge.terms();
    }
}
