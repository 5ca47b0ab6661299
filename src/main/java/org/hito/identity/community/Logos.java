package org.hito.identity.community;

import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Iterator;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.platform.community.Colour;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.print.Rendering;
import org.hito.platform.problem.BadInput;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Stores the community's logo. The upload is redrawn as a small PNG, so only its pixels are passed on. */
@Component
public class Logos {

    private static final int MOST_BYTES = 4_000_000;
    private static final int MOST_POINTS = 6000;
    private static final int WIDTH = 640;
    private static final int HEIGHT = 200;
    private static final int SEEN = 128;

    /** A transparent image with a higher average brightness is not visible on a light page. */
    private static final double TOO_BRIGHT = 0.8;

    private final LogoTable table;
    private final CommunitySettingEditor settingEditor;

    Logos(LogoTable table, CommunitySettingEditor settingEditor) {
        this.table = table;
        this.settingEditor = settingEditor;
    }

    public Optional<byte[]> find(String name) {
        return table.find(name);
    }

    /** The logo as a data URL, for PDFs, which load no external resources. Empty if there is no logo. */
    public String asDataUrl(String name) {
        return find(name)
                .map(it -> "data:image/png;base64," + Base64.getEncoder().encodeToString(it))
                .orElse("");
    }

    @Transactional
    public CommunitySettingQueries.SettingView choose(byte[] picture) {
        return settingEditor.change(CommunityProfile.LOGO, store(picture), null);
    }

    /** @return the name to use as the value of the logo setting */
    @Transactional
    public String store(byte[] picture) {
        settingEditor.permission().require();
        BufferedImage logo = Rendering.run(() -> smaller(read(picture)));
        if (isTooBright(logo)) {
            throw new BadInput("problem.setting-logo-bright");
        }
        byte[] content = png(logo);
        String name = DigestUtils.sha256Hex(content).substring(0, 12) + ".png";
        table.store(name, content);
        return name;
    }

    private static BufferedImage read(byte[] picture) {
        if (picture.length > MOST_BYTES) {
            throw new BadInput("problem.file-too-large", MOST_BYTES / 1_000_000);
        }
        try (ImageInputStream stream = ImageIO.createImageInputStream(new ByteArrayInputStream(picture))) {
            Iterator<ImageReader> readers = ImageIO.getImageReaders(stream);
            if (readers.hasNext()) {
                ImageReader reader = readers.next();
                reader.setInput(stream);
                // Check the dimensions first: a small file can decode to an image that fills the memory.
                if (reader.getWidth(0) > MOST_POINTS || reader.getHeight(0) > MOST_POINTS) {
                    throw new BadInput("problem.picture-too-large", MOST_POINTS);
                }
                return reader.read(0);
            }
        } catch (BadInput tooLarge) {
            throw tooLarge;
        } catch (IOException | RuntimeException unreadable) {
            throw new BadInput("problem.setting-logo", MOST_BYTES / 1_000_000);
        }
        throw new BadInput("problem.setting-logo", MOST_BYTES / 1_000_000);
    }

    private static BufferedImage smaller(BufferedImage picture) {
        double share =
                Math.min(1, Math.min((double) WIDTH / picture.getWidth(), (double) HEIGHT / picture.getHeight()));
        int width = Math.max(1, (int) Math.round(picture.getWidth() * share));
        int height = Math.max(1, (int) Math.round(picture.getHeight() * share));
        BufferedImage small = new BufferedImage(width, height, BufferedImage.TYPE_INT_ARGB);
        Graphics2D pen = small.createGraphics();
        pen.setRenderingHint(RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_BICUBIC);
        pen.setRenderingHint(RenderingHints.KEY_RENDERING, RenderingHints.VALUE_RENDER_QUALITY);
        pen.drawImage(picture, 0, 0, width, height, null);
        pen.dispose();
        return small;
    }

    private static boolean isTooBright(BufferedImage logo) {
        long seen = 0;
        double light = 0;
        for (int y = 0; y < logo.getHeight(); y++) {
            for (int x = 0; x < logo.getWidth(); x++) {
                int point = logo.getRGB(x, y);
                if (point >>> 24 >= SEEN) {
                    seen++;
                    light += new Colour(point >> 16 & 255, point >> 8 & 255, point & 255).luminance();
                }
            }
        }
        boolean ownGround = seen > 0.98 * logo.getWidth() * logo.getHeight();
        return seen == 0 || !ownGround && light / seen > TOO_BRIGHT;
    }

    private static byte[] png(BufferedImage logo) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            ImageIO.write(logo, "png", bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
