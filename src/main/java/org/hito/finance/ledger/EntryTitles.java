package org.hito.finance.ledger;

import java.util.List;
import java.util.stream.Stream;
import org.hito.annulment.DependentRecords;
import org.hito.annulment.DependentRecords.Dependent;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Names a ledger entry in one line, for messages and links. */
@Component
public class EntryTitles {

    private final Amounts amounts;
    private final DateFormatter dateFormatter;
    private final MessageSource messages;

    EntryTitles(Amounts amounts, DateFormatter dateFormatter, MessageSource messages) {
        this.amounts = amounts;
        this.dateFormatter = dateFormatter;
        this.messages = messages;
    }

    public String of(LedgerEntry it) {
        Object[] arguments = {amounts.of(it.amount().abs(), it.currency()), dateFormatter.day(it.day()), it.concept()};
        return messages.getMessage("ledger.entry." + it.textKey(), arguments, LocaleContextHolder.getLocale());
    }

    /** The entries that prevent a change. */
    public List<Dependent> dependents(Stream<LedgerEntry> entries) {
        return entries.limit(DependentRecords.MAX_LISTED)
                .map(it -> new Dependent(LedgerEntry.TYPE, it.id(), of(it), it.page()))
                .toList();
    }
}
