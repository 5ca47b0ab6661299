package org.hito.assurance.proof;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.assurance.search.ExpenseSample;
import org.hito.assurance.search.SampleCriteria;
import org.hito.document.Documents;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.Spendings;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.springframework.stereotype.Component;
import org.thymeleaf.ITemplateEngine;
import org.thymeleaf.context.Context;
import tools.jackson.databind.json.JsonMapper;

/** Writes the files that only a sample of expenses has: the candidates, the draw, and a readable list in each language. */
@Component
class ExpenseSampleFiles {

    /** @param receipts the name of each file, by its path in the ZIP */
    public record Line(LedgerEntry expense, String day, String amount, Map<String, String> receipts) {}

    private record Draw(String seed, int size, LocalDate from, LocalDate to, List<UUID> drawn) {}

    private final Documents documents;
    private final ProofDocuments proofDocuments;
    private final ITemplateEngine templates;
    private final DateFormatter dateFormatter;
    private final Amounts amounts;
    private final JsonMapper json;

    ExpenseSampleFiles(
            Documents documents,
            ProofDocuments proofDocuments,
            ITemplateEngine templates,
            DateFormatter dateFormatter,
            Amounts amounts,
            JsonMapper json) {
        this.documents = documents;
        this.proofDocuments = proofDocuments;
        this.templates = templates;
        this.dateFormatter = dateFormatter;
        this.amounts = amounts;
        this.json = json;
    }

    SortedMap<String, byte[]> of(SampleCriteria criteria, ExpenseSample.Sample sample) {
        String candidates = sample.candidates().stream()
                .map(it -> it.id() + "," + it.day() + "," + it.amount().toPlainString() + "\n")
                .collect(Collectors.joining("", "id,day,amount\n", ""));
        Draw draw = new Draw(
                criteria.seed(),
                criteria.size(),
                criteria.from(),
                criteria.to(),
                sample.drawn().stream().map(LedgerEntry::id).toList());
        SortedMap<String, byte[]> files = new TreeMap<>();
        files.put("candidates.csv", candidates.getBytes(StandardCharsets.UTF_8));
        files.put("sample.json", json.writeValueAsBytes(draw));
        files.put("gastos.html", page(criteria, sample, Locale.forLanguageTag("es")));
        files.put("expenses.html", page(criteria, sample, Locale.ENGLISH));
        return files;
    }

    private byte[] page(SampleCriteria criteria, ExpenseSample.Sample sample, Locale language) {
        return InLanguage.of(language, () -> {
            Context context = new Context(language);
            context.setVariable("seed", criteria.seed());
            context.setVariable("among", sample.candidates().size());
            context.setVariable("from", dateFormatter.day(criteria.from()));
            context.setVariable("to", dateFormatter.day(criteria.to()));
            context.setVariable("drawnTotal", amounts.of(sample.drawnTotal(), Spendings.CURRENCY));
            context.setVariable("total", amounts.of(sample.total(), Spendings.CURRENCY));
            context.setVariable("lines", sample.drawn().stream().map(this::line).toList());
            return templates.process("assurance/proof/expense-sample", context).getBytes(StandardCharsets.UTF_8);
        });
    }

    private Line line(LedgerEntry expense) {
        Map<String, String> receipts = new TreeMap<>();
        documents.views(expense.initiative(), expense.evidence()).stream()
                .filter(proofDocuments::isIncluded)
                .forEach(it -> receipts.put(proofDocuments.path(it), it.name()));
        return new Line(
                expense, dateFormatter.day(expense.day()), amounts.of(expense.amount(), expense.currency()), receipts);
    }
}
