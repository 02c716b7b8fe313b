// handlers.jar holds the classes of this file, so that the build needs no Kotlin compiler. To update it:
//   kotlinc -module-name shop -cp STARTER_AND_CLIENT_CLASSES Handlers.kt -d handlers.jar
package shop

import io.scheduleddb.client.JobContext
import io.scheduleddb.spring.JobHandler
import io.scheduleddb.spring.ScheduledJob

open class Handlers {
  @ScheduledJob(fixedRate = "1h")
  internal open fun sweep(job: JobContext, limit: Int = 100, unit: String = "rows") = "$limit $unit"

  @JobHandler("greet")
  open fun greet(name: String = "world", mark: Char = '!') = "Hello, $name$mark"

  @JobHandler("nullable")
  open fun nullable(name: String?) = "name: $name"

  @JobHandler("required")
  open fun required(name: String, mark: Char = '!') = name + mark
}

class Suspending {
  @ScheduledJob(fixedRate = "1h")
  suspend fun run() {}
}

class WithoutDefault {
  @ScheduledJob(fixedRate = "1h")
  fun run(limit: Int, unit: String = "rows") = "$limit $unit"
}
