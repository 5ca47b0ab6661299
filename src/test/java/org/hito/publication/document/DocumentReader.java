package org.hito.publication.document;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.hito.journey.DownloadedText;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.util.HtmlUtils;

/** Opens the cluster's document of an initiative as one person. */
record DocumentReader(MockMvc mvc, As as, UUID person, UUID initiative) {

    /** The text of the page, the PDF and the Word file, with single spaces. */
    List<String> formats(String query) throws IOException {
        List<String> texts = new ArrayList<>();
        texts.add(HtmlUtils.htmlUnescape(page(query).replaceAll("<[^>]*>", " ")));
        texts.add(DownloadedText.of(file(200, "pdf" + query)));
        texts.add(DownloadedText.of(file(200, "docx" + query)));
        return texts.stream().map(it -> it.replaceAll("[\\s\\h]+", " ")).toList();
    }

    String page(String query) {
        return Answer.of(mvc, 200, get(path() + query).cookie(as.cookie(person)));
    }

    /** @param ending the format, and then any query */
    byte[] file(int status, String ending) {
        return Answer.bytes(mvc, status, get("/api" + path() + "." + ending).with(as.person(person)));
    }

    String path() {
        return "/initiatives/" + initiative + "/document";
    }
}
