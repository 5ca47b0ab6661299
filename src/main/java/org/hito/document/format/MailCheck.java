package org.hito.document.format;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.ContentType;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.internet.MimePartDataSource;
import jakarta.mail.internet.MimeUtility;
import java.io.IOException;
import java.io.InputStream;
import java.io.UnsupportedEncodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.hito.platform.file.OfficeFileValidator;
import org.hito.platform.file.TextScan;
import org.jspecify.annotations.Nullable;

/** Checks the texts and attachments of a saved mail (EML). Its sections stay on disk, and only their headers are loaded. */
public final class MailCheck {

    /** For the headers of all sections together, in bytes. */
    private static final int MAX_HEADERS = 1 << 20;

    private static final int MAX_SECTION_DEPTH = 20;
    private static final String[] USUAL_HEADERS = {"From", "To", "Subject", "Date"};

    /** A header, or the line with which a message begins in a mailbox file. It may follow a byte order mark. */
    private static final Pattern FIRST_LINE = Pattern.compile("(\u00ef\u00bb\u00bf)?([\\w.-]+:|From )");

    /** Some programs omit the quotes that Jakarta Mail needs around a name with spaces. Quoted text is skipped. */
    private static final Pattern UNQUOTED = Pattern.compile(
            "\"[^\"]*+\"|(;\\s*+(?:name|filename|boundary)=)([^\";\\s][^\";]*+)", Pattern.CASE_INSENSITIVE);

    private static final String NUL = "\0";
    private static final String SCRIPT = "<script";

    /** The extensions of the texts that mail programs add: none, an invitation, a business card and a signature. */
    private static final Set<String> TEXTS = Set.of("", "ics", "vcf", "asc");

    private static final byte[] GIF = {'G', 'I', 'F', '8'};
    private static final byte[] DER_SEQUENCE = {0x30};

    private final Candidate mail;
    private final Candidate.Check check;
    private int headerBytes;

    private MailCheck(Candidate mail, Candidate.Check check) {
        this.mail = mail;
        this.check = check;
    }

    public static void require(Candidate mail, TextScan bytes, Candidate.Check check) throws IOException {
        if (!FIRST_LINE.matcher(bytes.head()).lookingAt()) {
            throw mail.damaged();
        }
        try (InputStream in = MailStream.open(mail.fileToBuffer())) {
            new MailCheck(mail, check).requireMessage(in);
        }
    }

    private void requireMessage(InputStream in) {
        try {
            MimeBodyPart message = section(in);
            if (!message.getMatchingHeaders(USUAL_HEADERS).hasMoreElements()) {
                throw mail.damaged();
            }
            requireSection(message, 0);
        } catch (MessagingException | IOException malformed) {
            throw mail.damaged();
        }
    }

    /** Measures the headers of a section before Jakarta Mail loads them. */
    private MimeBodyPart section(InputStream in) throws MessagingException {
        mail.inspection().countPart();
        try {
            in.mark(MAX_HEADERS + 1);
            int lastThree = '\n';
            // The headers end at the first empty line.
            while ((lastThree & 0xffff) != 0x0a0a && lastThree != 0x0a0d0a) {
                int next = in.read();
                if (next < 0) {
                    break;
                }
                if (++headerBytes > MAX_HEADERS) {
                    throw mail.tooComplex();
                }
                lastThree = ((lastThree << 8) | next) & 0xffffff;
            }
            in.reset();
        } catch (IOException e) {
            throw new MessagingException("The headers could not be read", e);
        }
        MimeBodyPart section = new MimeBodyPart(in);
        for (String header : List.of("Content-Type", "Content-Disposition")) {
            String value = section.getHeader(header, null);
            if (value != null) {
                section.setHeader(header, withQuotes(MimeUtility.unfold(value)));
            }
        }
        return section;
    }

    private static String withQuotes(String header) {
        return UNQUOTED.matcher(header).replaceAll(it -> it.group(1) == null ? "$0" : "$1\"$2\"");
    }

    private void requireSection(MimeBodyPart section, int depth) throws MessagingException, IOException {
        if (depth > MAX_SECTION_DEPTH) {
            throw mail.tooComplex();
        }
        if (section.isMimeType("multipart/encrypted")
                || section.isMimeType("application/pkcs7-mime")
                || section.isMimeType("application/x-pkcs7-mime")) {
            throw mail.refused("problem.file-mail-encrypted");
        }
        if (!section.isMimeType("multipart/*")) {
            requireContent(section);
            return;
        }
        MimeMultipart children = new MimeMultipart(new MimePartDataSource(section)) {
            @Override
            protected MimeBodyPart createMimeBodyPart(InputStream in) throws MessagingException {
                return section(in);
            }
        };
        for (int i = 0; i < children.getCount(); i++) {
            requireSection((MimeBodyPart) children.getBodyPart(i), depth + 1);
        }
    }

    private void requireContent(MimeBodyPart section) throws MessagingException, IOException {
        ContentType type = new ContentType(section.getContentType());
        String name = decoded(section.getFileName());
        String secondName = decoded(type.getParameter("name"));
        // A forwarded mail is named after its subject, if at all.
        String suffix = type.match("message/rfc822") ? ".eml" : "";
        Candidate file = mail.unpack(name.endsWith(suffix) ? name : name + suffix, out -> {
            try (InputStream content = new MimePartDataSource(section).getInputStream()) {
                content.transferTo(out);
            }
        });
        if (!file.isEmpty()) {
            Candidate alias =
                    secondName.isEmpty() || !suffix.isEmpty() ? file : mail.inside(secondName, file.content());
            file.requireAlsoAs(alias, it -> requirePart(it, type));
        }
    }

    private void requirePart(Candidate part, ContentType type) throws IOException {
        boolean text = type.match("text/*")
                || type.match("message/*")
                || type.match("application/pgp-signature")
                || part.extension().equals("ics");
        if (text && TEXTS.contains(part.extension())) {
            requireText(part, charset(type));
        } else if (isLogoOrSignature(part, type)) {
            requireNoVirus(part, TextScan.ofBytes(part.content(), List.of(Candidate.TEST_VIRUS), List.of()));
        } else {
            check.require(part);
        }
    }

    /** The GIF images and digital signatures that mail programs add, which are not accepted as files of their own. */
    private static boolean isLogoOrSignature(Candidate part, ContentType type) throws IOException {
        return switch (part.extension()) {
            case "", "gif" -> type.match("image/*") && part.startsWith(GIF);
            case "p7s" -> part.startsWith(DER_SEQUENCE);
            default -> false;
        };
    }

    /** The text of a mail may be HTML, but without a script. */
    private static void requireText(Candidate part, Charset charset) throws IOException {
        TextScan text = TextScan.of(
                part.content(),
                charset.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .onUnmappableCharacter(CodingErrorAction.REPLACE),
                List.of(NUL, Candidate.TEST_VIRUS),
                List.of(SCRIPT));
        requireNoVirus(part, text);
        if (text.contains(SCRIPT)) {
            throw part.refused(PdfCheck.PROGRAM);
        }
        if (text.contains(NUL)) {
            throw part.refused(OfficeFileValidator.OTHER);
        }
    }

    private static void requireNoVirus(Candidate part, TextScan text) {
        if (text.contains(Candidate.TEST_VIRUS)) {
            throw part.refused("problem.file-virus");
        }
    }

    private static Charset charset(ContentType type) {
        try {
            return Charset.forName(MimeUtility.javaCharset(Objects.toString(type.getParameter("charset"), "UTF-8")));
        } catch (IllegalArgumentException unknown) {
            return StandardCharsets.ISO_8859_1;
        }
    }

    private static String decoded(@Nullable String name) throws UnsupportedEncodingException {
        return name == null ? "" : MimeUtility.decodeText(name).strip();
    }
}
