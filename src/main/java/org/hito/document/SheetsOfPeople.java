package org.hito.document;

import java.util.List;
import java.util.function.ToIntFunction;
import org.hito.document.UploadDocument;
import org.hito.identity.PeopleSheets;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.table.Sheet;
import org.springframework.stereotype.Component;

/** Lists of people who are to be invited, read like any other sheet. */
@Component
class SheetsOfPeople implements PeopleSheets {

    private final SheetReader reader;

    SheetsOfPeople(SheetReader reader) {
        this.reader = reader;
    }

    @Override
    public Table read(String fileName, byte[] content, ToIntFunction<List<String>> known) {
        String name = UploadDocument.safe(fileName);
        Sheet sheet = reader.read(name, content, known);
        sheet.mustHaveLines();
        return new Table(
                name,
                sheet.header(),
                sheet.lines().stream()
                        .map(it -> new Line(it.number(), it.withoutErrors().cells()))
                        .toList());
    }
}
