package org.hito.platform.print.word;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.hito.platform.print.word.WordContent.Aside;
import org.hito.platform.print.word.WordContent.Paragraph;
import org.hito.platform.print.word.WordContent.TableCell;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.problem.TooLarge;
import org.hito.testing.Archives;
import org.hito.testing.Mutator;
import org.junit.jupiter.api.Test;

class WordReaderTest {

    private static final String NAMESPACES = " xmlns:w='http://schemas.openxmlformats.org/wordprocessingml/2006/main'"
            + " xmlns:r='http://schemas.openxmlformats.org/officeDocument/2006/relationships'";

    private static final String RICH = """
            <w:p><w:r><w:t>Visión </w:t></w:r><w:del><w:r><w:delText>vieja</w:delText></w:r></w:del>\
            <w:ins><w:r><w:t>nueva</w:t></w:r></w:ins><w:r><w:commentReference w:id='1'/></w:r>\
            <w:r><w:rPr><w:strike/></w:rPr><w:t>dudosa</w:t></w:r></w:p>\
            <w:p><w:pPr><w:numPr><w:numId w:val='2'/></w:numPr></w:pPr>\
            <w:hyperlink r:id='link'><w:r><w:t>DANE</w:t></w:r></w:hyperlink><w:r><w:drawing/></w:r></w:p>\
            <w:tbl><w:tr><w:tc><w:tcPr><w:gridSpan w:val='2'/><w:vMerge w:val='restart'/></w:tcPr>\
            <w:p><w:r><w:t>Eje</w:t></w:r></w:p></w:tc><w:tc><w:p><w:r><w:sym w:char='F0FE'/></w:r></w:p></w:tc></w:tr>\
            <w:tr><w:tc><w:tcPr><w:gridSpan w:val='2'/><w:vMerge/></w:tcPr><w:p/></w:tc><w:tc>\
            <w:sdt><w:sdtPr><w:showingPlcHdr/></w:sdtPr><w:sdtContent><w:p><w:r><w:t>Escriba</w:t></w:r></w:p>\
            </w:sdtContent></w:sdt></w:tc></w:tr></w:tbl>""";

    @Test
    void readsTextAndTablesAndSetsTheRestAside() {
        assertThat(WordReader.read("a.docx", file(RICH)).parts())
                .containsExactly(
                        new Paragraph("Visión nueva"),
                        new Aside(Aside.Kind.COMMENT, "Revisar"),
                        new Aside(Aside.Kind.STRUCK_OUT, "dudosa"),
                        new Paragraph("- DANE (https://example.org/censo)"),
                        new Aside(Aside.Kind.PICTURE, ""),
                        new WordContent.Row(
                                true, List.of(new TableCell(0, "Eje", false), new TableCell(2, "☒", false))),
                        new WordContent.Row(
                                false, List.of(new TableCell(0, "Eje", true), new TableCell(2, "", false))));
    }

    @Test
    void aHugeOrDeepFileIsRefused() {
        assertThatThrownBy(() -> WordReader.read("a.docx", file("<w:p/>".repeat(12_000_000))))
                .isInstanceOf(TooLarge.class);
        assertThatThrownBy(() -> WordReader.read("a.docx", file("<w:p/>".repeat(3_000_000))))
                .isInstanceOf(ProblemException.class);
        assertThatThrownBy(() -> WordReader.read("a.docx", file("<w:sdt>".repeat(20_000) + "</w:sdt>".repeat(20_000))))
                .hasMessage("problem.word-unreadable");
    }

    @Test
    void aDamagedFileIsReadOrRefused() {
        Mutator.check(it -> file(it.text(RICH)), it -> WordReader.read("a.docx", it));
        Mutator.check(it -> it.bytes(file(RICH)), it -> WordReader.read("a.docx", it));
    }

    private static byte[] file(String body) {
        String relationships =
                "<Relationships xmlns='http://schemas.openxmlformats.org/package/2006/relationships'>%s</Relationships>";
        String relationship =
                "<Relationship Id='%s' Type='http://schemas.openxmlformats.org/officeDocument/2006/relationships/%s' Target='%s' %s/>";
        Map<String, String> parts = Map.of(
                "[Content_Types].xml",
                """
                <Types xmlns='http://schemas.openxmlformats.org/package/2006/content-types'>\
                <Default Extension='rels' ContentType='application/vnd.openxmlformats-package.relationships+xml'/>\
                <Default Extension='xml' ContentType='application/xml'/>\
                <Override PartName='/word/document.xml' ContentType='%s.main+xml'/></Types>""".formatted(WordFile.MEDIA_TYPE),
                "_rels/.rels",
                relationships.formatted(relationship.formatted("main", "officeDocument", "word/document.xml", "")),
                "word/_rels/document.xml.rels",
                relationships.formatted(relationship.formatted("notes", "comments", "comments.xml", "")
                        + relationship.formatted(
                                "link", "hyperlink", "https://example.org/censo", "TargetMode='External'")),
                "word/comments.xml",
                "<w:comments" + NAMESPACES
                        + "><w:comment w:id='1'><w:p><w:r><w:t>Revisar</w:t></w:r></w:p></w:comment></w:comments>",
                "word/document.xml",
                "<w:document" + NAMESPACES + "><w:body>" + body + "</w:body></w:document>");
        Map<String, byte[]> bytes = new TreeMap<>();
        parts.forEach((name, xml) -> bytes.put(name, xml.getBytes(StandardCharsets.UTF_8)));
        return Archives.of(bytes);
    }
}
