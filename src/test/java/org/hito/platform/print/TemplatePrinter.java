package org.hito.platform.print;

import org.springframework.context.MessageSource;
import org.thymeleaf.spring6.SpringTemplateEngine;
import org.thymeleaf.templateresolver.ClassLoaderTemplateResolver;

/** Prints Hito's own templates without a Spring context. */
public final class TemplatePrinter {

    private TemplatePrinter() {}

    public static SpringTemplateEngine templates() {
        ClassLoaderTemplateResolver files = new ClassLoaderTemplateResolver();
        files.setPrefix("templates/");
        files.setSuffix(".html");
        files.setCharacterEncoding("UTF-8");
        SpringTemplateEngine templates = new SpringTemplateEngine();
        templates.setTemplateResolver(files);
        return templates;
    }

    public static PdfPrinter create() {
        return new PdfPrinter(templates());
    }

    public static PdfPrinter create(MessageSource messages) {
        SpringTemplateEngine templates = templates();
        templates.setTemplateEngineMessageSource(messages);
        return new PdfPrinter(templates);
    }
}
