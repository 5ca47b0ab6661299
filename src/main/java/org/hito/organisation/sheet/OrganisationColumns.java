package org.hito.organisation.sheet;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.hito.spreadsheet.mapping.ColumnChoice;
import org.hito.spreadsheet.mapping.ImportField;
import org.hito.spreadsheet.mapping.ImportTarget;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/**
 * Finds the spreadsheet columns that describe an organisation, such as its name and tax id, for every import whose rows
 * refer to organisations. The field keys are the names of {@link Column} and {@link DetailColumn} constants.
 */
@Component
public class OrganisationColumns {

    /** The keys of the answers that also apply to the next file with the same headings. */
    public static final Set<String> REMEMBERED = Set.of(TaxIdCells.OWNER);

    private final OrganisationSheetLabels sheetLabels;
    private final HeadingKeywordMatcher headingKeywordMatcher;
    private final ImportTarget target;

    OrganisationColumns(
            OrganisationSheetLabels sheetLabels, HeadingKeywordMatcher headingKeywordMatcher, MessageSource texts) {
        this.sheetLabels = sheetLabels;
        this.headingKeywordMatcher = headingKeywordMatcher;
        Vocabulary<String> headings = sheetLabels.columns().map(Column::name);
        for (DetailColumn it : DetailColumn.values()) {
            String key = Message.of(it).key();
            headings.add(it.name(), Vocabulary.words(texts, key))
                    .add(it.name(), Vocabulary.words(texts, key + ".also"));
        }
        target = new ImportTarget(
                "organisations",
                Message.of("actor.register.title"),
                Stream.<Enum<?>>concat(Stream.of(Column.values()), Stream.of(DetailColumn.values()))
                        .map(OrganisationColumns::field)
                        .toList(),
                headings);
    }

    private static ImportField field(Enum<?> column) {
        ImportField field = ImportField.of(column, ImportField.Type.TEXT);
        boolean repeatable = column == DetailColumn.OTHER_ACTIVITIES
                || column == DetailColumn.CONTACT_SURNAME
                || column == DetailColumn.CONTACT_CONSENT;
        return column == Column.NAME ? field.asRequired() : repeatable ? field.asRepeatable() : field;
    }

    /** Everything that a list of organisations can hold. */
    public ImportTarget target() {
        return target;
    }

    /** The field key of each column, or null. It proposes only the fields that the given target has. */
    public List<@Nullable String> propose(ImportTarget wanted, Sheet sheet) {
        List<@Nullable String> keys = proposal(sheet).keys();
        keys.replaceAll(it -> it != null && wanted.field(it).isPresent() ? it : null);
        return keys;
    }

    public List<ColumnChoice> choices(ImportTarget wanted, Sheet sheet) {
        return proposal(sheet).choices().stream()
                .filter(it -> wanted.field(it.field()).isPresent())
                .toList();
    }

    public TaxIdCells taxIds(MappedSheet mapped) {
        return new TaxIdCells(
                mapped,
                mapped.columns(Column.TAX_ID.name()).stream().anyMatch(proposal(mapped.sheet())::mayIdentifyPeople));
    }

    private ColumnProposal proposal(Sheet sheet) {
        return new ColumnProposal(sheet, sheetLabels.recognise(target, sheet), sheetLabels, headingKeywordMatcher);
    }
}
