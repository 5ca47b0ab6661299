package org.hito.creation.milestone;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.hito.council.item.Item;
import org.hito.creation.dossier.FrozenDossiers;
import org.hito.finance.contribution.PhaseContributions;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.text.Excerpts;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Summarises a submitted milestone: the director's request, and the cash contributions that its dossier lists. */
@Component
class MilestoneSummary {

    /** A notification quotes the summary. The page of the vote has the whole request. */
    private static final int LONGEST_REQUEST = 1_000;

    private final FrozenDossiers dossiers;
    private final JsonMapper json;
    private final Amounts amounts;
    private final MessageSource messages;

    MilestoneSummary(FrozenDossiers dossiers, JsonMapper json, Amounts amounts, MessageSource messages) {
        this.dossiers = dossiers;
        this.json = json;
        this.amounts = amounts;
        this.messages = messages;
    }

    List<String> of(Item item) {
        try {
            return dossiers.ofItem(item.id())
                    .map(it -> summary(json.readTree(it.content())))
                    .orElse(List.of());
        } catch (JacksonException corrupted) {
            // The tamper comparison reports a corrupted dossier. Members must still hear of the vote.
            return List.of();
        }
    }

    private List<String> summary(JsonNode dossier) {
        Map<String, BigDecimal> cash = new TreeMap<>();
        for (JsonNode row : PhaseContributions.pledgedCash(MilestoneItemTexts.entry(dossier, "secure-resources"))) {
            cash.merge(
                    row.path("currency").asString("COP"),
                    row.path("amount").asDecimal(BigDecimal.ZERO),
                    BigDecimal::add);
        }
        List<String> lines = new ArrayList<>();
        String request = MilestoneItemTexts.entry(dossier, "submit-milestone")
                .path("request")
                .asString("");
        lines.add(Excerpts.wholeWordsWithin(request, LONGEST_REQUEST));
        cash.forEach((currency, total) -> lines.add(messages.getMessage(
                "creation.item.cash", new Object[] {amounts.of(total, currency)}, LocaleContextHolder.getLocale())));
        lines.removeIf(String::isBlank);
        return lines;
    }
}
