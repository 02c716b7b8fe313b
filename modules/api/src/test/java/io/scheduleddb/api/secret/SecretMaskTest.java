package io.scheduleddb.api.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretMaskTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          got hunter22, twice: hunter22. | hunter22            | got ***, twice: ***.
          /?p=correct%20horse&z=1        | correct horse       | /?p=***&z=1
          p=gr%c3%BCn+und+blau&          | grün und blau       | p=***&
          {"token":"ab\\/cd\\/ef"}       | ab/cd/ef            | {"token":"***"}
          "ab\\u002Bcd\\u003d"           | ab+cd=              | "***"
          got 100%25off.                 | 100%25off           | got ***.
          the answer ends in hunte       | hunter22            | the answer ends in ***
          it ends in correct%2           | correct horse       | it ends in ***
          got abcd1234efgh.              | abcd;abcd1234efgh   | got ***.
          got abcdefgh.                  | abcdef;cdefgh       | got ***.
          the hunter is no secret, hun   | hunter22            | the hunter is no secret, hun
          a cat is too short             | cat                 | a cat is too short
          """)
  void masksSecretsThatReceiversEcho(String text, String secrets, String shown) {
    assertEquals(shown, SecretMask.hide(text, List.of(secrets.split(";"))));
  }

  @Test
  void hidesAnySecretWhetherItIsEncodedOrNot() {
    int[] alphabet = "ab25%+ /\\#é😀".codePoints().toArray();
    for (int seed = 0; seed < 2_000; seed++) {
      Random random = new Random(seed);
      int[] characters =
          random.ints(4 + random.nextInt(20), 0, alphabet.length).map(i -> alphabet[i]).toArray();
      String secret = new String(characters, 0, characters.length);
      for (String sent : List.of(secret, URLEncoder.encode(secret, StandardCharsets.UTF_8))) {
        assertEquals("<***>", SecretMask.hide("<" + sent + ">", List.of(secret)), "seed " + seed);
      }
    }
  }
}
