package org.hito.platform.print.word;

/** The styles of {@code word/styles.xml} that the code applies. */
enum WordStyle {
    BODY_TEXT("BodyText"),
    TITLE("Title"),
    SUBTITLE("Subtitle"),
    HEADING_1("Heading1"),
    HEADING_2("Heading2"),
    HEADING_3("Heading3"),
    HEADING_NOTE("HeadingNote"),
    CHAPTER_NOTE("ChapterNote"),
    QUOTE("Quote"),
    NOTE("Note"),
    LABEL("Label"),
    LIST_BULLET("ListBullet"),
    LIST_CONTINUE("ListContinue"),
    PICTURE("Picture"),
    TOC_HEADING("TOCHeading"),
    TOC_1("TOC1"),
    TOC_2("TOC2"),
    FOOTER("Footer"),
    LANDSCAPE_FOOTER("LandscapeFooter"),
    COVER_OWNER("CoverOwner"),
    COVER_KIND("CoverKind"),
    COVER_FACT("CoverFact"),
    FIGURE_VALUE("FigureValue"),
    FIGURE_LABEL("FigureLabel"),
    TABLE_TEXT("TableText"),
    TABLE_NUMBER("TableNumber"),
    TABLE_ROW_HEADING("TableRowHeading"),
    TABLE_HEADING("TableHeading"),
    TABLE_NUMBER_HEADING("TableNumberHeading"),
    TABLE_DETAIL("TableDetail"),
    FORM_CODE("FormCode"),
    FORM_SMALL_TEXT("FormSmallText"),
    FORM_SMALL_HEADING("FormSmallHeading"),
    SEPARATOR("Separator"),
    STRONG("Strong"),
    FIGURE_UNIT("FigureUnit"),
    DATA_TABLE("DataTable"),
    FORM_TABLE("FormTable"),
    FIGURE_TABLE("FigureTable"),
    COVER_TABLE("CoverTable");

    private final String id;

    WordStyle(String id) {
        this.id = id;
    }

    String id() {
        return id;
    }
}
